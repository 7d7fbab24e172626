name: MariaDB Operator
source: the documentation of github.com/mariadb-operator/mariadb-operator
kinds:
  - match: ["*Backup.k8s.mariadb.com"]
    backupServers: [spec.storage.s3.endpoint]
  - match: ["*.k8s.mariadb.com"]
    derivesSecrets: true
  - match: ["*Backup.k8s.mariadb.com", ExternalMariaDB.k8s.mariadb.com]
    drill:
      omit: true
      rule: Backups
      why: it could change the real database or delete its backups
---
object: {apiVersion: k8s.mariadb.com/v1alpha1, kind: Backup}
want:
  drill: is omitted
