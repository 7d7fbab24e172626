name: Longhorn
source: github.com/longhorn/longhorn; only kinds were checked
nodeDirectories: [/var/lib/longhorn]
kinds:
  # The manager creates the class that this ConfigMap has as text.
  - match: [ConfigMap]
    creates:
      - kind: StorageClass.storage.k8s.io
        when: metadata.name == 'longhorn-storageclass'
        names: [longhorn]
        namespaces: ["*"]
        unordered: true
  - match: [BackupTarget.longhorn.io]
    backupServers: [spec.backupTargetURL]
  - match: [RecurringJob.longhorn.io, "*Backup*.longhorn.io"]
    drill:
      omit: true
      rule: Backups
      why: it could write to the backup storage of the real cluster
---
object: {apiVersion: longhorn.io/v1beta2, kind: RecurringJob}
want:
  drill: is omitted
---
object: {apiVersion: longhorn.io/v1beta2, kind: BackupTarget}
want:
  drill: is omitted
