# The planner reads clusters and writes the status of runs. It does not create, change or
# delete any part of a cluster.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: refloat-planner}
rules:
  - apiGroups: [refloat.dev]
    resources: [recoveryplans]
    verbs: [get, list, watch]
  - apiGroups: [refloat.dev]
    resources: [recoveryschedules]
    verbs: [get, list, watch]
  - apiGroups: [refloat.dev]
    resources: [failoverpolicies]
    verbs: [get, list, watch]
  - apiGroups: [refloat.dev]
    resources: [notifiers, teardownbudgets]
    verbs: [get, list, watch]
  - apiGroups: [refloat.dev]
    resources: [notifiers/status, teardownbudgets/status]
    verbs: [update]
  - apiGroups: [refloat.dev]
    resources: [recoveryplans/status, recoveryruns/status]
    verbs: [update]
  # Patched for the finalizer and the label of past runs, deleted beyond runHistoryLimit of their plan.
  - apiGroups: [refloat.dev]
    resources: [recoveryruns]
    verbs: [get, list, watch, patch, delete]
  - apiGroups: [refloat.dev]
    resources: [holds]
    verbs: [list, watch]
  - apiGroups: [refloat.dev]
    resources: [runapprovals]
    verbs: [list, watch]
  # Requests of users, deleted after their answer.
  - apiGroups: [refloat.dev]
    resources: [planrequests]
    verbs: [get, list, watch, delete]
  - apiGroups: [refloat.dev]
    resources: [planrequests/status]
    verbs: [update]
  # To set the run as owner of its report, if the API server uses
  # OwnerReferencesPermissionEnforcement.
  - apiGroups: [refloat.dev]
    resources: [recoveryruns/finalizers]
    verbs: [update]
  # The lock of a cluster, and what outlives its runs.
  - apiGroups: [refloat.dev]
    resources: [clusterrecords]
    verbs: [get, list, watch, create, update]
  # The report of a run.
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [get, create, update]
  - apiGroups: [events.k8s.io]
    resources: [events]
    verbs: [create, patch]
  # Read by the names in a plan or notifier, never listed, watched or written.
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get]
  - apiGroups: [cluster.x-k8s.io]
    resources: [clusters]
    verbs: [get, list, watch]
  # To find objects that already exist, and objects that block a deletion.
  - apiGroups: [cluster.x-k8s.io]
    resources: [clusterclasses, machinedeployments, machinedrainrules, machinehealthchecks, machinepools, machines, machinesets]
    verbs: [get]
  # Shared objects that published templates contain. A rebuild needs them to exist.
  - apiGroups: [ipam.metal3.io]
    resources: [ippools]
    verbs: [get]
  - apiGroups: [metal3.io]
    resources: [baremetalhosts]
    verbs: [get]
  - apiGroups: [openstack.k-orc.cloud]
    resources: [images]
    verbs: [get]
  # A deletion waits for the Secrets of a hosted control plane that is still being deleted.
  - apiGroups: [kamaji.clastix.io]
    resources: [tenantcontrolplanes]
    verbs: [get]
  # A quota must have room for the next cluster when this one is gone.
  - apiGroups: [""]
    resources: [resourcequotas]
    verbs: [list]
  # To see whether Flux or Argo CD would recreate a cluster. deploy/gitops allows to suspend them.
  - apiGroups: [kustomize.toolkit.fluxcd.io]
    resources: [kustomizations]
    verbs: [get, list]
  - apiGroups: [helm.toolkit.fluxcd.io]
    resources: [helmreleases]
    verbs: [get, list]
  - apiGroups: [argoproj.io]
    resources: [applications]
    verbs: [get, list]
  - apiGroups: [argoproj.io]
    resources: [applicationsets]
    verbs: [get]
---
# Cluster-scoped reads that show whether a cluster is the management cluster, which Refloat
# never deletes: the UID of kube-system and the annotations of the nodes.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: refloat-planner-management}
rules:
  # A hosted control plane needs its DataStore.
  - apiGroups: [kamaji.clastix.io]
    resources: [datastores]
    verbs: [get]
  - apiGroups: [""]
    resources: [namespaces]
    resourceNames: [kube-system]
    verbs: [get]
  - apiGroups: [""]
    resources: [nodes]
    verbs: [list]
  # Approvals and requests only count while these policies check their users.
  - apiGroups: [admissionregistration.k8s.io]
    resources: [validatingadmissionpolicies, validatingadmissionpolicybindings]
    resourceNames: [refloat-run-requester, refloat-approver, refloat-changed-by, refloat-overrides, refloat-holds, refloat-requests]
    verbs: [get]
