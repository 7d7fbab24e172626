# policy.yaml restricts this patch to the label of the shard.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: refloat-planner-shards}
rules:
  - apiGroups: [refloat.dev]
    resources: [recoveryplans]
    verbs: [patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: refloat-planner-shards}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: refloat-planner-shards}
subjects:
  - {kind: ServiceAccount, name: refloat-planner, namespace: refloat-system}
---
# Each shard has a Lease, and their number varies.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: refloat-shards, namespace: refloat-system}
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: refloat-shards, namespace: refloat-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: refloat-shards}
subjects:
  - {kind: ServiceAccount, name: refloat-controller, namespace: refloat-system}
