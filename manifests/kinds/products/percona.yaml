name: Percona Operators
source: the documentation at docs.percona.com
kinds:
  - match: ["*.pgv2.percona.com", "*.psmdb.percona.com", "*.pxc.percona.com"]
    derivesSecrets: true
  - match: ["*Backup.*.percona.com"]
    drill:
      omit: true
      rule: Backups
      why: it could write to the backup storage of the real cluster
  - match: [PerconaServerMongoDB.psmdb.percona.com, PerconaXtraDBCluster.pxc.percona.com, PerconaServerMySQL.ps.percona.com]
    drill:
      remove: [spec.backup]
      rule: Backups
      why: it could write to the backup storage of the real cluster
  - match: [PerconaPGCluster.pgv2.percona.com]
    drill:
      when: has(spec.standby) || spec.?backups.pgbackrest.repos.orValue([]).exists(r, !has(r.volume))
      omit: true
      rule: Backups
      why: it would write to the archive of the real database, or follow it
---
object: {apiVersion: pxc.percona.com/v1, kind: PerconaXtraDBClusterBackup}
want:
  drill: is omitted
---
object:
  apiVersion: psmdb.percona.com/v1
  kind: PerconaServerMongoDB
  spec: {backup: {enabled: true}}
want:
  drill: loses spec.backup
