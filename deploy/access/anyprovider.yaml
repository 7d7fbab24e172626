# All kinds in the API groups that the contract of Cluster API reserves for providers. This is
# the only file with wildcards. To restrict the rights, replace it by roles with the
# same labels that name the kinds of your providers.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: refloat-planner-any-provider
  labels: {refloat.dev/aggregate-to-planner: "true"}
rules:
  - apiGroups: [infrastructure.cluster.x-k8s.io, controlplane.cluster.x-k8s.io, bootstrap.cluster.x-k8s.io]
    resources: ["*"]
    verbs: [get]
  - apiGroups: [addons.cluster.x-k8s.io, ipam.cluster.x-k8s.io]
    resources: ["*"]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: refloat-applier-any-provider
  labels: {refloat.dev/aggregate-to-applier: "true"}
rules:
  - apiGroups: [infrastructure.cluster.x-k8s.io, controlplane.cluster.x-k8s.io, bootstrap.cluster.x-k8s.io]
    resources: ["*"]
    verbs: [create, patch]
  - apiGroups: [addons.cluster.x-k8s.io, ipam.cluster.x-k8s.io]
    resources: ["*"]
    verbs: [create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: refloat-destroyer-any-provider
  labels: {refloat.dev/aggregate-to-destroyer: "true"}
rules:
  - apiGroups: [infrastructure.cluster.x-k8s.io, controlplane.cluster.x-k8s.io, bootstrap.cluster.x-k8s.io]
    resources: ["*"]
    verbs: [list, watch, delete]
  - apiGroups: [addons.cluster.x-k8s.io, ipam.cluster.x-k8s.io]
    resources: ["*"]
    verbs: [list, watch, delete]
  # The inventories of clusterctl and of the Cluster API operator.
  - apiGroups: [clusterctl.cluster.x-k8s.io, operator.cluster.x-k8s.io]
    resources: ["*"]
    verbs: [list, watch]
  # A provider can make a Cluster the owner of any kind, and a deletion waits for those objects. Refloat only requests metadata.
  - apiGroups: ["*"]
    resources: ["*"]
    verbs: [list]
