name: Veeam Kasten
source: docs.kasten.io; only API groups were checked
kinds:
  - match: [Profile.config.kio.kasten.io]
    backupServers: [spec.locationSpec.objectStore.endpoint]
  - match: ["*.*.kio.kasten.io"]
    drill:
      omit: true
      rule: Backups
      why: it could write to the backup storage of the real cluster
---
object: {apiVersion: config.kio.kasten.io/v1alpha1, kind: Policy}
want:
  drill: is omitted
---
object: {apiVersion: actions.kio.kasten.io/v1alpha1, kind: RetireAction}
want:
  drill: is omitted
