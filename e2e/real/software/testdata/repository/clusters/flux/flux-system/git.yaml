# The Git server. The test creates its socket in the directory for volumes, which nodes share with the machine.
apiVersion: apps/v1
kind: Deployment
metadata: {name: git}
spec:
  selector: {matchLabels: {app: git}}
  template:
    metadata: {labels: {app: git}}
    spec:
      containers: [{name: relay, image: "example.com/relay:1", volumeMounts: [{name: git, mountPath: /run/git}]}]
      volumes: [{name: git, hostPath: {path: /var/lib/refloat-simulated/git, type: Directory}}]
---
apiVersion: v1
kind: Service
metadata: {name: git}
spec: {selector: {app: git}, ports: [{port: 80, targetPort: 8080}]}
