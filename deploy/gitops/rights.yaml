# policy.yaml restricts these patches to suspending and resuming.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: refloat-destroyer-gitops}
rules:
  - apiGroups: [kustomize.toolkit.fluxcd.io]
    resources: [kustomizations]
    verbs: [patch]
  - apiGroups: [helm.toolkit.fluxcd.io]
    resources: [helmreleases]
    verbs: [patch]
  - apiGroups: [argoproj.io]
    resources: [applications]
    verbs: [patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: refloat-destroyer-gitops}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: refloat-destroyer-gitops}
subjects:
  - {kind: ServiceAccount, name: refloat-destroyer, namespace: refloat-system}
---
# With deploy/one-namespace, the planner cannot read other namespaces without this role.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: refloat-planner-gitops}
rules:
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
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: refloat-planner-gitops}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: refloat-planner-gitops}
subjects:
  - {kind: ServiceAccount, name: refloat-planner, namespace: refloat-system}
