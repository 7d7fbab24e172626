# The controller runs as refloat-controller, which can only impersonate the other four accounts.
# docs/reference/installation.md describes each of them.
apiVersion: v1
kind: Namespace
metadata:
  name: refloat-system
  labels:
    pod-security.kubernetes.io/enforce: restricted
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: refloat-controller, namespace: refloat-system}
automountServiceAccountToken: false
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: refloat-planner, namespace: refloat-system}
automountServiceAccountToken: false
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: refloat-applier, namespace: refloat-system}
automountServiceAccountToken: false
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: refloat-destroyer, namespace: refloat-system}
automountServiceAccountToken: false
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: refloat-scheduler, namespace: refloat-system}
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: refloat-controller, namespace: refloat-system}
rules:
  # It cannot impersonate users, groups or other accounts.
  - apiGroups: [""]
    resources: [serviceaccounts]
    resourceNames: [refloat-planner, refloat-applier, refloat-destroyer, refloat-scheduler]
    verbs: [impersonate]
  # Lease for leader election. RBAC cannot restrict the creation to one name.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [create]
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [controller.refloat.dev]
    verbs: [get, update]
  # Events of leader election.
  - apiGroups: [""]
    resources: [events]
    verbs: [create, patch]
---
# Checks the user who reads the metrics.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: refloat-controller}
rules:
  - apiGroups: [authentication.k8s.io]
    resources: [tokenreviews]
    verbs: [create]
  - apiGroups: [authorization.k8s.io]
    resources: [subjectaccessreviews]
    verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: refloat-controller}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: refloat-controller}
subjects:
  - {kind: ServiceAccount, name: refloat-controller, namespace: refloat-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: refloat-controller, namespace: refloat-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: refloat-controller}
subjects:
  - {kind: ServiceAccount, name: refloat-controller, namespace: refloat-system}
