apiVersion: v1
kind: Namespace
metadata: {name: hello}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: hello}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
        - name: web
          image: example.com/hello:1
          readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 1}
---
apiVersion: v1
kind: Service
metadata: {name: web, namespace: hello}
spec:
  selector: {app: web}
  ports: [{port: 80, targetPort: 8080}]
---
# The Job calls the Service by its name, so it needs DNS, kube-proxy and a ready pod.
apiVersion: batch/v1
kind: Job
metadata:
  name: smoke-test
  namespace: hello
  annotations: {config.kubernetes.io/depends-on: apps/namespaces/hello/Deployment/web}
spec:
  template:
    spec:
      restartPolicy: OnFailure
      containers:
        - {name: get, image: "example.com/hello:1", args: ["http://web"]}
