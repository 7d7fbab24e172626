name: CSI snapshots
source: github.com/kubernetes-csi/external-snapshotter 8.6.0; backups were not tested with the program
kinds:
  # The snapshots of other classes are deleted with their cluster, or by a drain.
  - match: [VolumeSnapshotClass.snapshot.storage.k8s.io]
    backup:
      when: ${source.?deletionPolicy.orValue('') == 'Retain' && externalDriver(source.?driver.orValue(''))}
      reads:
        classes: storage.k8s.io/v1 StorageClass
        snapshots: snapshot.storage.k8s.io/v1 VolumeSnapshot
        contents: snapshot.storage.k8s.io/v1 VolumeSnapshotContent
      protects: >-
        ${classes.exists(c, c.provisioner == source.driver && c.metadata.name == claim.spec.?storageClassName.orValue(
          c.metadata.?annotations[?'storageclass.kubernetes.io/is-default-class'].orValue('') == 'true' ? c.metadata.name : ''))}
      backUp:
        - each: ${volumes}
          create:
            apiVersion: snapshot.storage.k8s.io/v1
            kind: VolumeSnapshot
            metadata:
              name: ${name + '-' + item.claim.metadata.name}
              namespace: ${item.claim.metadata.namespace}
              labels: {refloat.dev/data: "${name}"}
            spec: {volumeSnapshotClassName: "${source.metadata.name}", source: {persistentVolumeClaimName: "${item.claim.metadata.name}"}}
          until: &ready >-
            ${size(volumes) == size(snapshots.filter(s,
              s.metadata.?labels[?'refloat.dev/data'] == optional.of(name) && s.?status.readyToUse.orValue(false)))}
          for: &snapshots >-
            ${(['the snapshots to be ready'] + snapshots.filter(s, s.metadata.name.startsWith(name) && s.?status.error.message.hasValue()).map(s,
              s.status.error.message)).join(': ')}
      points: >-
        ${cel.bind(taken, snapshots.filter(s, s.metadata.?labels[?'refloat.dev/data'] == optional.of(name) && s.?status.readyToUse.orValue(false)),
          size(taken) == 0 ? [] : [{
            'name': name, 'time': taken[0].status.?creationTime.orValue(taken[0].metadata.creationTimestamp),
            'volumes': taken.map(s, s.metadata.namespace + '/' + s.spec.source.persistentVolumeClaimName),
            'saved': taken.transformMapEntry(_, s, {s.metadata.namespace + '/' + s.spec.source.persistentVolumeClaimName:
              contents.filter(c, c.metadata.name == s.status.boundVolumeSnapshotContentName)[0].status.snapshotHandle})}])}
      restore:
        - each: ${volumes}
          create:
            apiVersion: snapshot.storage.k8s.io/v1
            kind: VolumeSnapshotContent
            metadata:
              name: ${name + '.' + item.id.replace('/', '.')}
              labels: {refloat.dev/data: "${name}"}
            spec:
              deletionPolicy: Retain
              driver: ${source.driver}
              volumeSnapshotClassName: ${source.metadata.name}
              source: {snapshotHandle: "${point.saved[item.id]}"}
              sourceVolumeMode: ${item.claim.spec.?volumeMode.orValue('Filesystem')}
              volumeSnapshotRef: {name: "${name + '-' + item.claim.metadata.name}", namespace: "${item.claim.metadata.namespace}"}
        - each: ${volumes}
          create:
            apiVersion: snapshot.storage.k8s.io/v1
            kind: VolumeSnapshot
            metadata:
              name: ${name + '-' + item.claim.metadata.name}
              namespace: ${item.claim.metadata.namespace}
              labels: {refloat.dev/data: "${name}"}
            spec: {source: {volumeSnapshotContentName: "${name + '.' + item.id.replace('/', '.')}"}}
          until: *ready
          for: *snapshots
          within: 10m
        # The claim can get its volume only when its first pod starts, so there is no more to wait for.
        - each: ${volumes}
          create:
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: ${item.claim.metadata}
            spec:
              accessModes: ${item.claim.spec.accessModes}
              resources: ${item.claim.spec.resources}
              storageClassName: ${item.claim.spec.?storageClassName.orValue(null)}
              volumeMode: ${item.claim.spec.?volumeMode.orValue(null)}
              dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: "${name + '-' + item.claim.metadata.name}"}
      restored: >-
        ${claims.filter(c, c.spec.?dataSource.name.orValue('') == name + '-' + c.metadata.name).map(c, c.metadata.namespace + '/' + c.metadata.name)}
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
  - match: [VolumeSnapshotClass.snapshot.storage.k8s.io]
    harmless: true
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
---
object:
  apiVersion: snapshot.storage.k8s.io/v1
  kind: VolumeSnapshotClass
  driver: ebs.csi.aws.com
  deletionPolicy: Retain
want:
  backup: volumes
---
object:
  apiVersion: snapshot.storage.k8s.io/v1
  kind: VolumeSnapshotClass
  driver: ebs.csi.aws.com
  deletionPolicy: Delete
want:
  backup: none
---
object:
  apiVersion: snapshot.storage.k8s.io/v1
  kind: VolumeSnapshotClass
  driver: driver.longhorn.io
  deletionPolicy: Retain
want:
  backup: none
