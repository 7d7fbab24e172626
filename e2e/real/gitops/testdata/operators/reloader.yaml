apiVersion: v1
kind: ServiceAccount
metadata: {name: reloader, namespace: operators}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: reloader, namespace: operators}
spec:
  selector: {matchLabels: {app: reloader}}
  template:
    metadata: {labels: {app: reloader}}
    spec:
      serviceAccountName: reloader
      containers:
        - name: reloader
          image: ghcr.io/stakater/reloader:v1.4.22
          args: [--reload-on-create=true, --sync-after-restart=true]
---
# Reloader adds a variable to its container.
apiVersion: apps/v1
kind: Deployment
metadata: {name: reloaded, namespace: sites, annotations: {reloader.stakater.com/auto: "true"}}
spec:
  selector: {matchLabels: {app: reloaded}}
  template:
    metadata: {labels: {app: reloaded}}
    spec: {containers: [{name: main, image: "example.com/reloaded:1", envFrom: [{secretRef: {name: merged}}]}]}
