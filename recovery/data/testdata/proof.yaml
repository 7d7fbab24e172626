apiVersion: batch/v1
kind: CronJob
metadata: {name: rows, namespace: my-shop, annotations: {refloat.dev/proof: ""}}
spec:
  schedule: "@yearly"
  suspend: true
  jobTemplate:
    spec:
      ttlSecondsAfterFinished: 0
      template:
        spec:
          restartPolicy: Never
          containers: [{name: count, image: example.com/count}]
