apiVersion: v1
kind: ServiceAccount
metadata: {name: argo-rollouts, namespace: operators}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: argo-rollouts, namespace: operators}
spec:
  selector: {matchLabels: {app: argo-rollouts}}
  template:
    metadata: {labels: {app: argo-rollouts}}
    spec:
      serviceAccountName: argo-rollouts
      containers:
        - name: argo-rollouts
          image: quay.io/argoproj/argo-rollouts:v1.10.1
          args: [--leader-elect=false, --metricsport=8190, --healthzPort=8191]
---
# The controller adds a key to the selectors of both Services.
apiVersion: argoproj.io/v1alpha1
kind: Rollout
metadata: {name: cart, namespace: sites}
spec:
  replicas: 2
  selector: {matchLabels: {app: cart}}
  template:
    metadata: {labels: {app: cart}}
    spec: {containers: [{name: main, image: "example.com/cart:1"}]}
  strategy: {canary: {stableService: cart, canaryService: cart-canary, steps: [{setWeight: 50}, {pause: {}}]}}
---
apiVersion: v1
kind: Service
metadata: {name: cart, namespace: sites}
spec: {selector: {app: cart}, ports: [{port: 80}]}
---
apiVersion: v1
kind: Service
metadata: {name: cart-canary, namespace: sites}
spec: {selector: {app: cart}, ports: [{port: 80}]}
