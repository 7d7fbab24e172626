apiVersion: v1
kind: Namespace
metadata: {name: my-velero}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: velero, namespace: my-velero}
spec:
  selector: {matchLabels: {app: velero}}
  template:
    metadata: {labels: {app: velero}}
    spec:
      containers: [{name: velero, image: "velero/velero:v1.18.3"}]
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: node-agent, namespace: my-velero}
spec:
  selector: {matchLabels: {app: node-agent}}
  template:
    metadata: {labels: {app: node-agent}}
    spec:
      containers: [{name: node-agent, image: "velero/velero:v1.18.3"}]
---
apiVersion: velero.io/v1
kind: BackupStorageLocation
metadata: {name: default, namespace: my-velero}
spec: {provider: aws, default: true, objectStorage: {bucket: backups, prefix: velero}, config: {s3Url: "https://s3.example.com"}}
---
apiVersion: velero.io/v1
kind: Schedule
metadata: {name: nightly, namespace: my-velero}
spec: {schedule: 0 3 * * *, template: {defaultVolumesToFsBackup: true, includedNamespaces: ["my-*"]}}
