name: MOCO
source: github.com/cybozu-go/moco, v0.36.0
controllers:
  - images: [moco]
    handles: ["*.moco.cybozu.com"]
    required: true
kinds:
  - match: [MySQLCluster.moco.cybozu.com]
    podTemplates: [spec.podTemplate]
    creates:
      - {kind: Secret, names: ["moco-{metadata.name}"]}
      - {kind: Secret, names: ["moco-my-cnf-{metadata.name}"]}
    health:
      withoutStatus: MOCO has not started the database yet
      rules:
        - when: spec.?offline.orValue(false)
          status: Healthy
          message: offline
      conditions: [ReconcileSuccess, Healthy]
    # spec.restore stays, because it only reads from the bucket.
    drill:
      steps:
        - remove: [spec.backupPolicyName]
          rule: Backups
          why: its backups could be mistaken for those of the real database
        - remove: [spec.replicationSourceSecretName]
          rule: CloudResource
          why: it would clone a real database and replicate from it
        - remove: [spec.primaryServiceTemplate, spec.replicaServiceTemplate]
          rule: LoadBalancer
          why: it could request a load balancer or the address of the real database
  # That leaves BackupPolicy.
  - match: ["*.moco.cybozu.com"]
    drill:
      omit: true
      rule: Backups
      why: it could write to the backup storage of the real database
---
object:
  apiVersion: moco.cybozu.com/v1beta2
  kind: MySQLCluster
  spec:
    backupPolicyName: daily
    podTemplate: {spec: {containers: [{name: mysqld, image: "ghcr.io/cybozu-go/moco/mysql:8.4.8"}]}}
  status: {conditions: [{type: ReconcileSuccess, status: "True"}, {type: Healthy, status: "False"}]}
want:
  createsSecret: moco-example
  images: ghcr.io/cybozu-go/moco/mysql:8.4.8
  health: 'Progressing: it is not Healthy'
  drill: loses spec.backupPolicyName
---
object:
  apiVersion: moco.cybozu.com/v1beta2
  kind: MySQLCluster
  spec: {offline: true}
  status: {conditions: [{type: Healthy, status: "False"}]}
want:
  health: 'Healthy: offline'
---
object: {apiVersion: moco.cybozu.com/v1beta2, kind: BackupPolicy}
want:
  drill: is omitted
