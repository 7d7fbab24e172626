# The database, its migration and its nightly export.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: database}
spec:
  serviceName: database
  selector: {matchLabels: {app: database}}
  template:
    metadata: {labels: {app: database}}
    spec:
      containers:
        - name: postgres
          image: registry.example.com/shop/postgres:17.2
          resources: {requests: {cpu: 250m, memory: 256Mi}}
          volumeMounts: [{name: data, mountPath: /var/lib/postgresql}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        storageClassName: ssd
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 5Gi}}
---
apiVersion: v1
kind: Service
metadata: {name: database}
spec:
  clusterIP: None
  selector: {app: database}
  ports: [{port: 5432}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: database}
spec:
  podSelector: {matchLabels: {app: database}}
  ingress:
    - ports: [{port: 5432}]
      from:
        - podSelector:
            matchExpressions: [{key: app, operator: In, values: [catalog, orders, migrate, export]}]
---
apiVersion: batch/v1
kind: Job
metadata:
  name: migrate
  annotations:
    config.kubernetes.io/depends-on: apps/namespaces/shop/StatefulSet/database
spec:
  template:
    metadata: {labels: {app: migrate}}
    spec:
      restartPolicy: Never
      containers:
        - {name: migrate, image: registry.example.com/shop/migrate:1.4.2}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: export}
spec:
  schedule: "0 3 * * *"
  jobTemplate:
    spec:
      template:
        metadata: {labels: {app: export}}
        spec:
          restartPolicy: Never
          priorityClassName: batch
          containers:
            - {name: export, image: registry.example.com/shop/export:1.0.0}
