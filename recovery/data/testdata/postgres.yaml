apiVersion: barmancloud.cnpg.io/v1
kind: ObjectStore
metadata: {name: archive, namespace: my-shop}
spec: {configuration: {destinationPath: "s3://backups/postgres", endpointURL: "https://s3.example.com"}}
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: db, namespace: my-shop}
spec:
  instances: 1
  storage: {size: 1Gi}
  bootstrap: {initdb: {database: app, owner: app}}
  plugins: [{name: barman-cloud.cloudnative-pg.io, isWALArchiver: true, parameters: {barmanObjectName: archive}}]
