apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: default}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: "ko://example.com/app/cmd/web"}]}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: init, namespace: default}
spec:
  schedule: "@daily"
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          initContainers: [{name: first, image: "${IMAGE}:1"}]
          containers: [{name: second, image: "example.com/job:1"}]
---
apiVersion: v1
kind: Pod
metadata: {name: volume, namespace: default}
spec:
  containers: [{name: web, image: "example.com/web:1"}]
  volumes: [{name: models, image: {reference: "example.com/Models:1"}}]
