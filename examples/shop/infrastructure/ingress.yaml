# The ingress controller, behind a load balancer.
apiVersion: v1
kind: Namespace
metadata: {name: ingress}
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: edge}
spec: {controller: example.com/edge}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: edge, namespace: ingress}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: edge}
rules:
  - {apiGroups: [networking.k8s.io], resources: [ingresses, ingressclasses], verbs: [list, watch]}
  - {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list, watch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: edge}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edge}
subjects: [{kind: ServiceAccount, name: edge, namespace: ingress}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: edge, namespace: ingress}
data: {MAX_BODY_SIZE: 8m, TIMEOUT: 30s}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: edge, namespace: ingress}
spec:
  replicas: 2
  selector: {matchLabels: {app: edge}}
  template:
    metadata: {labels: {app: edge}}
    spec:
      serviceAccountName: edge
      priorityClassName: platform
      containers:
        - name: edge
          image: registry.example.com/platform/edge:3.1.0
          envFrom: [{configMapRef: {name: edge}}]
          ports: [{name: https, containerPort: 8443}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: edge, namespace: ingress}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app: edge}}
---
apiVersion: v1
kind: Service
metadata: {name: edge, namespace: ingress}
spec:
  type: LoadBalancer
  selector: {app: edge}
  ports: [{port: 443, targetPort: https}]
