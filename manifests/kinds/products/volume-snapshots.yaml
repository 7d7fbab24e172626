name: CSI snapshots
source: github.com/kubernetes-csi/external-snapshotter
kinds:
  - match: [VolumeSnapshot.snapshot.storage.k8s.io]
    health:
      rules:
        - when: status.?readyToUse.orValue(false) != true
          status: Progressing
          message: the snapshot is not ready to use
          details: [status.error.message]
---
object:
  apiVersion: snapshot.storage.k8s.io/v1
  kind: VolumeSnapshot
  status: {readyToUse: false, error: {message: no space}}
want:
  health: 'Progressing: the snapshot is not ready to use: no space'
