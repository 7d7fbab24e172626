# The account can read all Secrets, so it has a namespace of its own. Let only administrators
# create pods in it.
apiVersion: v1
kind: Namespace
metadata:
  name: refloat-backup
  labels:
    pod-security.kubernetes.io/enforce: restricted
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: refloat-backup}
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: refloat-backup}
rules:
  - apiGroups: [""]
    resources: [namespaces, configmaps]
    verbs: [get, list, watch]
  - apiGroups: [""]
    resources: [secrets]
    verbs: [list, watch]
  - apiGroups: [apiextensions.k8s.io]
    resources: [customresourcedefinitions]
    verbs: [list, watch]
  # A backup reads every kind that clusterctl installed, which includes those of cert-manager. If a
  # provider has more API groups, the backup fails and names the kind: add its group here.
  - apiGroups:
      - refloat.dev
      - cluster.x-k8s.io
      - addons.cluster.x-k8s.io
      - bootstrap.cluster.x-k8s.io
      - controlplane.cluster.x-k8s.io
      - infrastructure.cluster.x-k8s.io
      - ipam.cluster.x-k8s.io
      - cert-manager.io
      - acme.cert-manager.io
    resources: ["*"]
    verbs: [list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: refloat-backup}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: refloat-backup}
subjects:
  - {kind: ServiceAccount, name: refloat-backup, namespace: refloat-backup}
