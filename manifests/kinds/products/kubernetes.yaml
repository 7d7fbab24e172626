name: Kubernetes
source: github.com/kubernetes/kubernetes
addOnLabels: [addonmanager.kubernetes.io/mode]
kinds:
  # A retained volume needs no copy. The next cluster binds the same one.
  - match: [StorageClass.storage.k8s.io]
    backup:
      when: ${source.?reclaimPolicy.orValue('') == 'Retain' && externalDriver(source.?provisioner.orValue(''))}
      exclusive: the next cluster uses the same volume
      reads: {disks: v1 PersistentVolume}
      protects: >-
        ${source.metadata.name == claim.spec.?storageClassName.orValue(
            source.metadata.?annotations[?'storageclass.kubernetes.io/is-default-class'].orValue('') == 'true' ? source.metadata.name : '') &&
          (has(claim.metadata.uid) ? claim.metadata.?annotations[?'pv.kubernetes.io/bound-by-controller'].hasValue() : !has(claim.spec.volumeName))}
      backUp:
        - until: ${volumes.all(v, disks.exists(d, d.metadata.name == v.claim.spec.volumeName))}
          for: the volumes to be listed
      points: >-
        ${cel.bind(kept, disks.filter(d, d.spec.persistentVolumeReclaimPolicy == 'Retain' && has(d.spec.csi) &&
            volumes.exists(v, v.claim.spec.volumeName == d.metadata.name)), [{
          'name': name, 'volumes': kept.map(d, d.spec.claimRef.namespace + '/' + d.spec.claimRef.name),
          'saved': kept.transformMapEntry(_, d, {d.spec.claimRef.namespace + '/' + d.spec.claimRef.name:
            d.spec.transformMapEntry(key, value, {key: key == 'claimRef' ? dyn({'namespace': value.namespace, 'name': value.name}) : value})})}])}
      restore:
        - each: ${volumes}
          create:
            apiVersion: v1
            kind: PersistentVolume
            metadata: {name: "${name + '.' + item.id.replace('/', '.')}", labels: {refloat.dev/data: "${name}"}}
            spec: ${point.saved[item.id]}
          # A claim gets a new, empty volume if the controller does not know this one yet.
          until: ${disks.all(d, !d.metadata.name.startsWith(name) || d.?status.phase.orValue('') in ['Available', 'Bound'])}
          for: the volumes to be available
          within: 10m
        - each: ${volumes}
          create: ${item.claim}
          until: ${volumes.all(v, claims.exists(c, c.metadata.namespace + '/' + c.metadata.name == v.id && has(c.spec.volumeName)))}
          for: the claims to be bound
          within: 10m
      restored: ${claims.filter(c, c.spec.?volumeName.orValue('').startsWith(name)).map(c, c.metadata.namespace + '/' + c.metadata.name)}
  - match: [HorizontalPodAutoscaler.autoscaling]
    scaleTarget: spec.scaleTargetRef
  # DaemonSets usually mount directories of the node's own system.
  - match: [Deployment.apps, StatefulSet.apps]
    dataOnNodes: true
  - match: [VerticalPodAutoscaler.autoscaling.k8s.io]
    noPods: true
  # Other products copy them to more namespaces.
  - match: [Secret, ConfigMap]
    copiesContent: true
  - match: [VerticalPodAutoscaler.autoscaling.k8s.io]
    harmless: true
---
object:
  apiVersion: storage.k8s.io/v1
  kind: StorageClass
  provisioner: ebs.csi.aws.com
  reclaimPolicy: Retain
want:
  backup: volumes, not in drills
---
object:
  apiVersion: storage.k8s.io/v1
  kind: StorageClass
  provisioner: ebs.csi.aws.com
want:
  backup: none
---
object:
  apiVersion: storage.k8s.io/v1
  kind: StorageClass
  provisioner: driver.longhorn.io
  reclaimPolicy: Retain
want:
  backup: none
