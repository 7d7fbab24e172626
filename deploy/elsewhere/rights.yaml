# The rights of the planner, the applier and the destroyer on clusters, in one role. Plans, runs
# and locks are on the management cluster where Refloat runs.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: refloat-elsewhere}
rules:
  - apiGroups: [cluster.x-k8s.io]
    resources: [clusters, clusterclasses, machinedeployments, machinedrainrules, machinehealthchecks, machinepools, machines, machinesets]
    verbs: [get, list, create, patch, delete]
  # The condition refloat.dev/GitStateApplied.
  - apiGroups: [cluster.x-k8s.io]
    resources: [clusters/status]
    verbs: [patch]
  # The kubeconfig of each cluster, and the Secrets in the cluster path of a plan.
  - apiGroups: [""]
    resources: [secrets, configmaps]
    verbs: [get, list, create, patch, delete]
  # The claims and load balancers of a hosted control plane can outlive its Cluster.
  - apiGroups: [""]
    resources: [persistentvolumeclaims, services]
    verbs: [list]
  - apiGroups: [networking.k8s.io]
    resources: [ingresses]
    verbs: [list]
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: [list]
  # Shared objects that published templates contain. A rebuild needs them to exist.
  - apiGroups: [ipam.metal3.io]
    resources: [ippools]
    verbs: [get, list]
  - apiGroups: [metal3.io]
    resources: [baremetalhosts]
    verbs: [get]
  - apiGroups: [openstack.k-orc.cloud]
    resources: [images]
    verbs: [get]
  # A hosted control plane needs its DataStore, and a deletion waits for the Secrets of its TenantControlPlane.
  - apiGroups: [kamaji.clastix.io]
    resources: [datastores, tenantcontrolplanes]
    verbs: [get]
  # A quota must have room for the next cluster when this one is gone.
  - apiGroups: [""]
    resources: [resourcequotas]
    verbs: [list]
---
# The kinds of all providers. To restrict the rights, name only yours.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: refloat-elsewhere-any-provider}
rules:
  - apiGroups: [infrastructure.cluster.x-k8s.io, controlplane.cluster.x-k8s.io, bootstrap.cluster.x-k8s.io]
    resources: ["*"]
    verbs: [get, list, create, patch, delete]
  - apiGroups: [addons.cluster.x-k8s.io, ipam.cluster.x-k8s.io]
    resources: ["*"]
    verbs: [get, list, create, patch, delete]
  # A provider can make a Cluster the owner of any kind, and a deletion waits for those objects. Refloat only requests metadata.
  - apiGroups: ["*"]
    resources: ["*"]
    verbs: [list]
---
# Cluster-scoped reads that identify the management cluster, which Refloat never deletes, and the
# kinds of Cluster API. They show no data of tenants.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: refloat-elsewhere}
rules:
  - apiGroups: [""]
    resources: [namespaces]
    resourceNames: [kube-system]
    verbs: [get]
  - apiGroups: [""]
    resources: [nodes]
    verbs: [list]
  - apiGroups: [apiextensions.k8s.io]
    resources: [customresourcedefinitions]
    verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: refloat-elsewhere}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: refloat-elsewhere}
subjects:
  - {kind: ServiceAccount, name: refloat-elsewhere}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: refloat-elsewhere-any-provider}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: refloat-elsewhere-any-provider}
subjects:
  - {kind: ServiceAccount, name: refloat-elsewhere}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: refloat-elsewhere}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: refloat-elsewhere}
subjects:
  - {kind: ServiceAccount, name: refloat-elsewhere}
