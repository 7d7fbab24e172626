# Roles for users. Bind them in the namespaces of their plans. docs/guides/approvals.md describes each one.
# Only the first is part of a built-in role: the others can delete clusters or decide who can.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: refloat-viewer
  labels: {rbac.authorization.k8s.io/aggregate-to-view: "true"}
rules:
  - apiGroups: [refloat.dev]
    resources: [clusterrecords, failoverpolicies, holds, notifiers, planrequests, recoveryplans, recoveryruns, recoveryschedules, runapprovals, teardownbudgets]
    verbs: [get, list, watch]
  # For refloat kubeconfig, loss and verify, which the controller answers.
  - apiGroups: [refloat.dev]
    resources: [planrequests]
    verbs: [create]
  # The Cluster of a plan, and the reports of its runs.
  - apiGroups: [cluster.x-k8s.io]
    resources: [clusters]
    verbs: [get, list, watch]
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [get, list]
---
# For refloat wake, sleep and snooze. A second Role chooses the plans, with the verb wake on recoveryplans and their
# resourceNames. The policies refloat-run-requester and refloat-holds limit users who can create runs and holds,
# but not update them.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: refloat-developer}
rules:
  - apiGroups: [refloat.dev]
    resources: [clusterrecords, failoverpolicies, holds, notifiers, planrequests, recoveryplans, recoveryruns, recoveryschedules, runapprovals, teardownbudgets]
    verbs: [get, list, watch]
  # For refloat kubeconfig, loss and verify, which the controller answers.
  - apiGroups: [refloat.dev]
    resources: [planrequests]
    verbs: [create]
  # The Cluster of a plan, and the reports of its runs.
  - apiGroups: [cluster.x-k8s.io]
    resources: [clusters]
    verbs: [get, list, watch]
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [get, list]
  - apiGroups: [refloat.dev]
    resources: [recoveryruns]
    verbs: [create]
  - apiGroups: [refloat.dev]
    resources: [holds]
    verbs: [create, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: refloat-operator}
rules:
  - apiGroups: [refloat.dev]
    resources: [clusterrecords, failoverpolicies, holds, notifiers, planrequests, recoveryplans, recoveryruns, recoveryschedules, runapprovals, teardownbudgets]
    verbs: [get, list, watch]
  # For refloat kubeconfig, loss and verify, which the controller answers.
  - apiGroups: [refloat.dev]
    resources: [planrequests]
    verbs: [create]
  # The Cluster of a plan, and the reports of its runs.
  - apiGroups: [cluster.x-k8s.io]
    resources: [clusters]
    verbs: [get, list, watch]
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [get, list]
  # Updated to cancel a run. The policies also take update as the right to create any run or hold.
  - apiGroups: [refloat.dev]
    resources: [recoveryruns]
    verbs: [create, update, patch]
  - apiGroups: [refloat.dev]
    resources: [holds]
    verbs: [create, update, patch, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: refloat-approver}
rules:
  - apiGroups: [refloat.dev]
    resources: [clusterrecords, failoverpolicies, holds, notifiers, planrequests, recoveryplans, recoveryruns, recoveryschedules, runapprovals, teardownbudgets]
    verbs: [get, list, watch]
  # For refloat kubeconfig, loss and verify, which the controller answers.
  - apiGroups: [refloat.dev]
    resources: [planrequests]
    verbs: [create]
  # The Cluster of a plan, and the reports of its runs.
  - apiGroups: [cluster.x-k8s.io]
    resources: [clusters]
    verbs: [get, list, watch]
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [get, list]
  - apiGroups: [refloat.dev]
    resources: [runapprovals]
    verbs: [create, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: refloat-administrator}
rules:
  - apiGroups: [refloat.dev]
    resources: [clusterrecords, failoverpolicies, holds, notifiers, planrequests, recoveryplans, recoveryruns, recoveryschedules, runapprovals, teardownbudgets]
    verbs: [get, list, watch]
  # For refloat kubeconfig, loss and verify, which the controller answers.
  - apiGroups: [refloat.dev]
    resources: [planrequests]
    verbs: [create]
  # The Cluster of a plan, and the reports of its runs.
  - apiGroups: [cluster.x-k8s.io]
    resources: [clusters]
    verbs: [get, list, watch]
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [get, list]
  - apiGroups: [refloat.dev]
    resources: [failoverpolicies, holds, notifiers, recoveryplans, recoveryruns, recoveryschedules, teardownbudgets]
    verbs: [create, update, patch, delete]
  # To set spec.overrides in a run: the policy refloat-overrides checks this verb.
  - apiGroups: [refloat.dev]
    resources: [recoveryplans]
    verbs: [override]
---
# For clients that read /metrics of the controller.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: refloat-metrics-reader}
rules:
  - nonResourceURLs: [/metrics]
    verbs: [get]
