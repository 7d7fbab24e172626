apiVersion: v1
kind: Namespace
metadata: {name: NAMESPACE}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: operator, namespace: NAMESPACE}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: operator, namespace: NAMESPACE}
rules: [{apiGroups: [unpulled.example.com], resources: [widgets/status], verbs: [update]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: operator, namespace: NAMESPACE}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: operator}
subjects: [{kind: ServiceAccount, name: operator, namespace: NAMESPACE}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: operator, namespace: NAMESPACE}
spec:
  selector: {matchLabels: {app: operator}}
  template:
    metadata: {labels: {app: operator}}
    spec:
      serviceAccountName: operator
      containers:
      - name: main
        image: unreachable.example/operator:1
---
apiVersion: v1
kind: Service
metadata: {name: operator, namespace: NAMESPACE}
spec: {selector: {app: operator}, ports: [{port: 443}]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: NAMESPACE}
webhooks:
- name: widgets.unpulled.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  clientConfig: {service: {name: operator, namespace: NAMESPACE}}
  rules: [{apiGroups: [unpulled.example.com], apiVersions: [v1], resources: [widgets], operations: [CREATE]}]
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.unpulled.example.com}
spec:
  group: unpulled.example.com
  scope: Namespaced
  names: {kind: Widget, plural: widgets}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}}
    schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
---
apiVersion: unpulled.example.com/v1
kind: Widget
metadata: {name: first, namespace: NAMESPACE}
---
apiVersion: v1
kind: Pod
metadata: {name: runs, namespace: NAMESPACE}
spec:
  containers:
  - name: main
    image: example.com/tool:1
    args: [serve, ':8080']
