# Rights of Refloat for Azure. Use them instead of deploy/access/anyprovider.yaml. If you add a kind to the
# cluster path, add it to all three roles.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: refloat-planner-azure
  labels: {refloat.dev/aggregate-to-planner: "true"}
rules:
  - apiGroups: [infrastructure.cluster.x-k8s.io]
    resources: [azureclusters, azuremachines, azuremachinetemplates]
    verbs: [get]
  - apiGroups: [controlplane.cluster.x-k8s.io]
    resources: [kubeadmcontrolplanes]
    verbs: [get]
  - apiGroups: [bootstrap.cluster.x-k8s.io]
    resources: [kubeadmconfigs, kubeadmconfigtemplates]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: refloat-applier-azure
  labels: {refloat.dev/aggregate-to-applier: "true"}
rules:
  - apiGroups: [infrastructure.cluster.x-k8s.io]
    resources: [azureclusters, azuremachinetemplates]
    verbs: [create, patch]
  - apiGroups: [controlplane.cluster.x-k8s.io]
    resources: [kubeadmcontrolplanes]
    verbs: [create, patch]
  - apiGroups: [bootstrap.cluster.x-k8s.io]
    resources: [kubeadmconfigtemplates]
    verbs: [create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: refloat-destroyer-azure
  labels: {refloat.dev/aggregate-to-destroyer: "true"}
rules:
  - apiGroups: [infrastructure.cluster.x-k8s.io]
    resources: [azureclusters, azuremachines, azuremachinetemplates]
    verbs: [delete]
  - apiGroups: [controlplane.cluster.x-k8s.io]
    resources: [kubeadmcontrolplanes]
    verbs: [delete]
  - apiGroups: [bootstrap.cluster.x-k8s.io]
    resources: [kubeadmconfigs, kubeadmconfigtemplates]
    verbs: [delete]
  # Refloat looks for leftovers in every installed kind of Cluster API, also in those of other providers.
  - apiGroups:
      - infrastructure.cluster.x-k8s.io
      - controlplane.cluster.x-k8s.io
      - bootstrap.cluster.x-k8s.io
      - addons.cluster.x-k8s.io
      - ipam.cluster.x-k8s.io
      - clusterctl.cluster.x-k8s.io
      - operator.cluster.x-k8s.io
    resources: ["*"]
    verbs: [list, watch]
