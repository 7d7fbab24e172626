---
apiVersion: v1
kind: Namespace
metadata:
  name: shop
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: shop-db, namespace: shop}
spec:
  instances: 3
  imageName: ghcr.io/cloudnative-pg/postgresql:17.5
  storage: {size: 20Gi}
  bootstrap: {initdb: {database: shop, owner: shop}}
  monitoring: {enablePodMonitor: false, customQueriesConfigMap: [{name: queries, key: queries.yaml}]}
  backup:
    barmanObjectStore:
      destinationPath: s3://backups/shop
      s3Credentials:
        accessKeyId: {name: backup-s3, key: ACCESS_KEY_ID}
        secretAccessKey: {name: backup-s3, key: ACCESS_SECRET_KEY}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: queries, namespace: shop}
data: {queries.yaml: "orders: {query: 'SELECT count(*) FROM orders'}"}
---
apiVersion: postgresql.cnpg.io/v1
kind: ScheduledBackup
metadata: {name: shop-db, namespace: shop}
spec: {schedule: "0 0 2 * * *", cluster: {name: shop-db}}
---
apiVersion: postgresql.cnpg.io/v1
kind: Pooler
metadata: {name: shop-db-rw, namespace: shop}
spec: {cluster: {name: shop-db}, instances: 2, type: rw, pgbouncer: {poolMode: transaction}}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: shop, namespace: shop}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
  namespace: shop
  labels: {app.kubernetes.io/name: shop}
spec:
  replicas: 1
  selector: {matchLabels: {app.kubernetes.io/name: shop}}
  template:
    metadata:
      labels: {app.kubernetes.io/name: shop}
    spec:
      serviceAccountName: shop
      containers:
        - name: shop
          image: ghcr.io/example/shop:2.1.0
          args: []
          env:
            - {name: DATABASE_URL, valueFrom: {secretKeyRef: {name: shop-db-app, key: uri}}}
