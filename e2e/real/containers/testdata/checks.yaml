apiVersion: v1
kind: Namespace
metadata: {name: NAMESPACE}
---
apiVersion: v1
kind: Pod
metadata: {name: web, namespace: NAMESPACE, labels: {app: web}}
spec: {containers: [{name: main, image: "example.com/tool:1", args: [serve, ":8080"]}]}
---
apiVersion: v1
kind: Service
metadata: {name: web, namespace: NAMESPACE}
spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
---
# Its history limit and its time to live would delete a Job of its own at once.
apiVersion: batch/v1
kind: CronJob
metadata: {name: good, namespace: NAMESPACE}
spec:
  schedule: "@yearly"
  suspend: true
  successfulJobsHistoryLimit: 0
  jobTemplate:
    spec:
      ttlSecondsAfterFinished: 0
      template: {spec: {restartPolicy: Never, containers: [{name: main, image: "example.com/tool:1", args: [get, "http://web"]}]}}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: bad, namespace: NAMESPACE}
spec:
  schedule: "@yearly"
  suspend: true
  jobTemplate:
    spec:
      backoffLimit: 0
      template: {spec: {restartPolicy: Never, containers: [{name: main, image: "example.com/tool:1", args: [say, no orders, exit, "3"]}]}}
