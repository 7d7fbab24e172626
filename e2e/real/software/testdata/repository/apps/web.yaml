# The API server changes or adds many of these fields.
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
        - name: web
          image: example.com/greeter:1
          args: [greet]
          ports: [{containerPort: 8080}]
          resources: {requests: {cpu: 0.01, memory: 10240Ki}}
          envFrom: [{configMapRef: {name: web}}, {secretRef: {name: login}}]
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: v1
kind: Secret
metadata: {name: login}
stringData: {user: me}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: yearly}
spec:
  schedule: "@yearly"
  suspend: true
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: greet, image: "example.com/greeter:1"}]}}}}
