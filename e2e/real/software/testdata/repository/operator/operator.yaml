apiVersion: v1
kind: Namespace
metadata: {name: greeter}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: operator, namespace: greeter}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: greeter}
rules:
  - {apiGroups: [apiextensions.k8s.io], resources: [customresourcedefinitions], verbs: [create, patch]}
  - {apiGroups: [apps], resources: [deployments], verbs: [create, patch, list, watch]}
  - {apiGroups: [example.com], resources: [greeters, greeters/status], verbs: [get, patch, list, watch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: greeter}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: greeter}
subjects: [{kind: ServiceAccount, name: operator, namespace: greeter}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: operator, namespace: greeter}
spec:
  selector: {matchLabels: {app: operator}}
  template:
    metadata: {labels: {app: operator}}
    spec:
      serviceAccountName: operator
      containers: [{name: operator, image: "example.com/greeter:1"}]
---
# The CRD of this kind is not in the repository.
apiVersion: example.com/v1
kind: Greeter
metadata: {name: hello, namespace: greeter}
