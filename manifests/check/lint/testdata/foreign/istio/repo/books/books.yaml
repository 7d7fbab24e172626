---
apiVersion: v1
kind: Namespace
metadata:
  name: books
  labels: {istio-injection: enabled}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: reviews-v1, namespace: books}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: reviews-v1
  namespace: books
  labels: {app.kubernetes.io/name: reviews-v1}
spec:
  replicas: 1
  selector: {matchLabels: {app.kubernetes.io/name: reviews-v1}}
  template:
    metadata:
      labels: {app.kubernetes.io/name: reviews-v1, app: reviews, version: v1}
    spec:
      serviceAccountName: reviews-v1
      containers:
        - name: reviews-v1
          image: docker.io/istio/examples-bookinfo-reviews-v1:1.20.3
          args: []
          ports: [{containerPort: 9080}]
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: reviews-v2, namespace: books}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: reviews-v2
  namespace: books
  labels: {app.kubernetes.io/name: reviews-v2}
spec:
  replicas: 1
  selector: {matchLabels: {app.kubernetes.io/name: reviews-v2}}
  template:
    metadata:
      labels: {app.kubernetes.io/name: reviews-v2, app: reviews, version: v2}
    spec:
      serviceAccountName: reviews-v2
      containers:
        - name: reviews-v2
          image: docker.io/istio/examples-bookinfo-reviews-v2:1.20.3
          args: []
          ports: [{containerPort: 9080}]
---
apiVersion: v1
kind: Service
metadata: {name: reviews, namespace: books}
spec: {selector: {app: reviews}, ports: [{name: http, port: 9080}]}
---
apiVersion: networking.istio.io/v1
kind: VirtualService
metadata: {name: reviews, namespace: books}
spec:
  hosts: [reviews]
  http: [{route: [{destination: {host: reviews, subset: v1}, weight: 90}, {destination: {host: reviews, subset: v2}, weight: 10}]}]
---
apiVersion: networking.istio.io/v1
kind: DestinationRule
metadata: {name: reviews, namespace: books}
spec: {host: reviews, subsets: [{name: v1, labels: {version: v1}}, {name: v2, labels: {version: v2}}]}
