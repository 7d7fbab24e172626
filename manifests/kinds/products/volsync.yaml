name: VolSync
source: volsync.readthedocs.io
# manifests/drill/needs.go gives empty volumes to the claims that a ReplicationDestination would fill.
controllers:
  - images: ["*/volsync*"]
    needsAtStart:
      crd: volumepopulators.populator.storage.k8s.io
      kind: VolumePopulator
      field: spec.dataSourceRef.apiGroup
      value: volsync.backube
kinds:
  - match: [ReplicationSource.volsync.backube]
    drill:
      set: {spec: {paused: true}}
      allowCredentials: true
      rule: Backups
      why: its backups could be mistaken for those of the real cluster
  - match: ["*.volsync.backube"]
    except: [ReplicationDestination.volsync.backube]
    drill:
      omit: true
      rule: Backups
      why: it could write to the backup storage of the real cluster
---
object: {apiVersion: volsync.backube/v1alpha1, kind: ReplicationSource}
want:
  drill: is paused
---
object: {apiVersion: volsync.backube/v1alpha1, kind: Unlisted}
want:
  drill: is omitted
---
object: {apiVersion: volsync.backube/v1alpha1, kind: ReplicationDestination}
want:
  drill: is unchanged
