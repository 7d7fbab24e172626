apiVersion: v1
kind: Namespace
metadata: {name: orders}
---
apiVersion: v1
kind: Service
metadata: {name: orders, namespace: orders}
spec: {selector: {app: orders}, ports: [{port: 8080}]}
---
apiVersion: barmancloud.cnpg.io/v1
kind: ObjectStore
metadata: {name: archive, namespace: orders}
spec:
  configuration:
    destinationPath: s3://backups/postgres
    endpointURL: "@S3@"
    s3Credentials:
      accessKeyId: {name: archive, key: id}
      secretAccessKey: {name: archive, key: secret}
    wal: {compression: gzip}
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: db, namespace: orders}
spec:
  instances: 1
  imageName: example.com/postgresql:@POSTGRESQL@
  storage: {size: 1Gi}
  bootstrap: {initdb: {database: app, owner: app}}
  probes: {startup: {periodSeconds: 1}, readiness: {periodSeconds: 2}}
  plugins:
    - name: barman-cloud.cloudnative-pg.io
      isWALArchiver: true
      parameters: {barmanObjectName: archive}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: orders, namespace: orders}
spec:
  selector: {matchLabels: {app: orders}}
  template:
    metadata: {labels: {app: orders}}
    spec:
      containers:
        - name: rows
          image: example.com/rows:1
          readinessProbe: {httpGet: {port: 8080}, periodSeconds: 1, timeoutSeconds: 10, failureThreshold: 10}
          env: [{name: DATABASE_URL, valueFrom: {secretKeyRef: {name: db-app, key: uri}}}]
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: proof, namespace: orders, annotations: {refloat.dev/proof: ""}}
spec:
  schedule: "@yearly"
  suspend: true
  jobTemplate:
    spec:
      backoffLimit: 3
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: facts
              image: example.com/rows:1
              args: [facts]
              env: [{name: DATABASE_URL, valueFrom: {secretKeyRef: {name: db-app, key: uri}}}]
