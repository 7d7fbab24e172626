# Only the destroyer can delete a Cluster and the leftovers of an interrupted creation. It also
# lists what a deletion leaves behind. In a large namespace, it watches for the changes since its last
# list. Without that right, it lists all objects again.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: refloat-destroyer}
rules:
  # Patched with the name of the run right before the deletion.
  - apiGroups: [cluster.x-k8s.io]
    resources: [clusters]
    verbs: [list, watch, patch, delete]
  - apiGroups: [cluster.x-k8s.io]
    resources: [clusterclasses, machinedeployments, machinedrainrules, machinehealthchecks, machinepools, machines, machinesets]
    verbs: [list, watch, delete]
  # Leftovers have a label with the name of the cluster, so a list is needed to find them.
  # Refloat only requests metadata, but RBAC cannot express that.
  - apiGroups: [""]
    resources: [secrets, configmaps]
    verbs: [list, watch, delete]
  # The claims and load balancers of a hosted control plane can outlive its Cluster.
  - apiGroups: [""]
    resources: [persistentvolumeclaims, services]
    verbs: [list, watch]
  - apiGroups: [networking.k8s.io]
    resources: [ingresses]
    verbs: [list]
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: [list]
  # A Metal3 address pool that names a Cluster is deleted with it, so Refloat then refuses the deletion.
  - apiGroups: [ipam.metal3.io]
    resources: [ippools]
    verbs: [list, watch]
---
# To find the kinds of Cluster API.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: refloat-destroyer-kinds}
rules:
  - apiGroups: [apiextensions.k8s.io]
    resources: [customresourcedefinitions]
    verbs: [list]
