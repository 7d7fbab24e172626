name: Velero
source: github.com/vmware-tanzu/velero, commit d30d389b (May 2026); only kinds and the fields of Restore were checked
# These parts are code:
# - manifests/verify/loss/velero.go finds the backups that cover an object or a volume. manifests/verify/loss/sources.go
#   lists the kinds that it reads.
# - manifests/apply/restore.go waits for the backup that a Restore uses, and checks its age.
restoreLabels: [velero.io/restore-name]
controllers:
  - images: [velero, velero-plugin-*]
    names: [velero]
    handles: ["*.velero.io"]
    drill: Stop
    why: it would change and delete backups of the real cluster
kinds:
  - match: [Schedule.velero.io]
    drill:
      set: {spec: {paused: true}}
      allowCredentials: true
      rule: Backups
      why: its backups could be mistaken for those of the real cluster
  - match: [Backup.velero.io]
    drill:
      omit: true
      rule: Backups
      why: it could be mistaken for a backup of the real cluster
  - match: [DeleteBackupRequest.velero.io]
    drill:
      omit: true
      rule: Backups
      why: it would delete a backup
  - match: [BackupStorageLocation.velero.io]
    health:
      # Velero's CRDs have no status subresource, so nothing else shows that a status is to come.
      withoutStatus: Velero has not checked the location yet
      rules:
        - when: status.?phase.orValue('') != 'Available'
          status: Progressing
          message: the location is not available
          details: [status.message]
    drill:
      set: {spec: {accessMode: ReadOnly}}
      allowCredentials: true
      change: is read-only
      rule: Backups
      why: it would change backups of the real cluster
  - match: ["*.velero.io"]
    except: [Restore.velero.io, VolumeSnapshotLocation.velero.io]
    drill:
      omit: true
      rule: Backups
      why: it could write to the backup storage of the real cluster
  # A restore must be complete, because objects that are applied later can write to the data.
  - match: [Restore.velero.io]
    restore: {namespaces: spec.includedNamespaces, except: spec.excludedNamespaces, mapping: spec.namespaceMapping}
    health:
      withoutStatus: Velero has not started the restore yet
      rules:
        - when: status.?phase.orValue('') in
            ['Failed', 'PartiallyFailed', 'FinalizingPartiallyFailed', 'WaitingForPluginOperationsPartiallyFailed', 'FailedValidation']
          status: Failed
          message: the restore is {status.phase}
          details: [status.failureReason, status.validationErrors]
        - when: status.?phase.orValue('') != 'Completed'
          status: Progressing
          message: the restore is "{status.phase}", not Completed
  # Velero restores the records of backups from the storage, also in a new cluster. The others are logs of past
  # operations.
  - match:
      - Backup.velero.io
      - PodVolumeBackup.velero.io
      - DataUpload.velero.io
      - BackupRepository.velero.io
      - Restore.velero.io
      - PodVolumeRestore.velero.io
      - DataDownload.velero.io
      - DeleteBackupRequest.velero.io
      - DownloadRequest.velero.io
      - ServerStatusRequest.velero.io
    record: a record of Velero
---
image: velero/velero
want:
  drill: has 0 replicas
---
object: {apiVersion: velero.io/v1, kind: Schedule}
want:
  drill: is paused
---
object:
  apiVersion: velero.io/v1
  kind: BackupStorageLocation
  status: {phase: Available}
want:
  health: Healthy
  drill: is read-only
---
object: {apiVersion: velero.io/v1, kind: Restore}
want:
  health: 'Progressing: Velero has not started the restore yet'
  restore: a b c tmp-1
---
object:
  apiVersion: velero.io/v1
  kind: Restore
  spec: {includedNamespaces: [a, "tmp-*"], namespaceMapping: {a: b}}
want:
  restore: b tmp-1
---
object: {apiVersion: velero.io/v1, kind: Restore, spec: {excludedNamespaces: ["tmp-?", a], namespaceMapping: {a: b, b: c}}}
want:
  restore: c
---
object: {apiVersion: velero.io/v1, kind: BackupStorageLocation}
want:
  health: 'Progressing: Velero has not checked the location yet'
---
object:
  apiVersion: velero.io/v1
  kind: BackupStorageLocation
  status: {phase: Unavailable, message: no such bucket}
want:
  health: 'Progressing: the location is not available: no such bucket'
---
object:
  apiVersion: velero.io/v1
  kind: Restore
  status: {phase: FailedValidation, validationErrors: [backup not found]}
want:
  health: 'Failed: the restore is FailedValidation: backup not found'
---
object: {apiVersion: velero.io/v2alpha1, kind: DataUpload}
want:
  drill: is omitted
