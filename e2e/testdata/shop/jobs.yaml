apiVersion: batch/v1
kind: Job
metadata:
  name: import-catalogue
  namespace: shop
  annotations:
    config.kubernetes.io/depends-on: apps/namespaces/shop/StatefulSet/orders
spec:
  template:
    spec:
      restartPolicy: Never
      containers:
        - {name: import, image: registry.example.com/shop/import:1.0.0}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: nightly-report, namespace: shop}
spec:
  schedule: "0 3 * * *"
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
            - {name: report, image: registry.example.com/shop/report:1.0.0}
