name: CSI snapshots
source: github.com/kubernetes-csi/external-snapshotter
# These parts are code:
# - manifests/verify/loss finds the snapshots that cover a volume.
kinds:
  - match: [VolumeSnapshot.snapshot.storage.k8s.io]
    noPods: true
    health:
      rules:
        - when: status.?readyToUse.orValue(false) != true
          status: Progressing
          message: the snapshot is not ready to use
          details: [status.error.message]
  - match: [VolumeSnapshotContent.snapshot.storage.k8s.io]
    drill:
      set: {spec: {deletionPolicy: Retain}}
      change: is retained
      rule: Storage
      why: the cleanup of the drill would delete the real snapshot
    derived:
      - when: name.matches('^snapcontent-[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$')
        why: the content of a VolumeSnapshot
---
object:
  apiVersion: snapshot.storage.k8s.io/v1
  kind: VolumeSnapshot
  status: {readyToUse: false, error: {message: no space}}
want:
  health: 'Progressing: the snapshot is not ready to use: no space'
---
object: {apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshotContent, spec: {deletionPolicy: Delete}}
want:
  drill: is retained
  drilled: 'spec: {deletionPolicy: Retain}'
---
object:
  apiVersion: snapshot.storage.k8s.io/v1
  kind: VolumeSnapshotContent
  metadata: {name: snapcontent-01234567-89ab-cdef-0123-456789abcdef}
want:
  derived: the content of a VolumeSnapshot
