name: CSI snapshots
source: github.com/kubernetes-csi/external-snapshotter
# These parts are code:
# - manifests/verify/loss finds the snapshots that cover a volume.
# - manifests/verify/derived.go recognizes the content of a snapshot.
kinds:
  - match: [VolumeSnapshot.snapshot.storage.k8s.io]
    noPods: true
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
