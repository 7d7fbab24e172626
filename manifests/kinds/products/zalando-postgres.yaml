name: Zalando Postgres Operator
source: github.com/zalando/postgres-operator
controllers:
  - images: ["*zalando/postgres-operator*"]
    installsCRDs: [acid.zalan.do]
kinds:
  - match: ["*.acid.zalan.do"]
    derivesSecrets: true
  # pkg/apis/acid.zalan.do/v1/const.go of v2.0.1
  - match: [postgresql*.acid.zalan.do]
    health:
      rules:
        - when: status.?PostgresClusterStatus.orValue('') in ['CreateFailed', 'UpdateFailed', 'SyncFailed', 'Invalid']
          status: Failed
          message: its status is {status.PostgresClusterStatus}
        - when: status.?PostgresClusterStatus.orValue('') != 'Running'
          status: Progressing
          message: its status is "{status.PostgresClusterStatus}", not Running
    drill:
      rule: Backups
      why: it would write to the archive of the real database, or follow it
      steps:
        - remove: [spec.enableLogicalBackup, spec.streams]
        - when: has(spec.standby) || spec.?env.orValue([]).exists(e, e.name.matches('(?i)^wal[eg]?_'))
          omit: true
---
object: {apiVersion: acid.zalan.do/v1, kind: postgresql}
want:
  createsSecret: app.example.credentials.postgresql.acid.zalan.do
---
object:
  apiVersion: acid.zalan.do/v1
  kind: postgresql
  spec: {enableLogicalBackup: true}
  status: {PostgresClusterStatus: CreateFailed}
want:
  health: 'Failed: its status is CreateFailed'
  drill: loses spec.enableLogicalBackup
