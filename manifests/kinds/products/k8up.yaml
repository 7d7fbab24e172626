name: K8up
source: github.com/k8up-io/k8up, commit 80a2ae8c (after v2.15.0); only kinds and the fields of Restore were checked
kinds:
  - match: ["*.k8up.io"]
    backupServers: [spec.backend.s3.endpoint, spec.backend.rest.url]
  - match: [Schedule.k8up.io, Backup.k8up.io]
    drill:
      omit: true
      rule: Backups
      why: its backups could be mistaken for those of the real cluster
  - match: [Prune.k8up.io]
    drill:
      omit: true
      rule: Backups
      why: it would delete snapshots of the real cluster
  # An Archive writes to a bucket, and a Restore can. A Check locks the repository. The exceptions are only templates.
  - match: ["*.k8up.io"]
    except: [PodConfig.k8up.io, PreBackupPod.k8up.io]
    drill:
      omit: true
      rule: Backups
      why: it could write to the backup storage of the real cluster
---
object: {apiVersion: k8up.io/v1, kind: Schedule}
want:
  drill: is omitted
---
object: {apiVersion: k8up.io/v1, kind: Prune}
want:
  drill: is omitted
---
object: {apiVersion: k8up.io/v1, kind: Archive}
want:
  drill: is omitted
---
object: {apiVersion: k8up.io/v1, kind: Check}
want:
  drill: is omitted
---
object: {apiVersion: k8up.io/v1, kind: Restore}
want:
  drill: is omitted
---
object: {apiVersion: k8up.io/v1, kind: Unlisted}
want:
  drill: is omitted
---
object: {apiVersion: k8up.io/v1, kind: PreBackupPod}
want:
  drill: is unchanged
