name: Kubernetes
ran: 1.36.3
source: github.com/kubernetes/kubernetes
addOnLabels: [addonmanager.kubernetes.io/mode]
kinds:
  - match: [MutatingAdmissionPolicy.admissionregistration.k8s.io]
    admits: [spec.matchConstraints.resourceRules.resources]
    mutations: [spec.mutations]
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
  - match: [Ingress.networking.k8s.io]
    hosts: spec.rules.host
  - match: [HorizontalPodAutoscaler.autoscaling]
    scaleTarget: spec.scaleTargetRef
    # Only the status of an autoscaler records that it scaled to zero. Otherwise it reports ScalingDisabled.
    mistakes:
      - with: [Deployment.apps, StatefulSet.apps, ReplicaSet.apps, ReplicationController, Rollout.argoproj.io]
        when: >-
          spec.?minReplicas.orValue(1) == 0 && related.exists(w, w.kind == spec.scaleTargetRef.kind &&
            w.metadata.name == spec.scaleTargetRef.name && w.?spec.?replicas.orValue(1) == 0)
        message: never starts its workload on a new cluster, because that has 0 replicas in the manifests
        fix: Remove spec.replicas from the workload.
  - match: [ResourceClaim.resource.k8s.io, ResourceClaimTemplate.resource.k8s.io]
    needs:
      - each: [spec.devices.requests, spec.spec.devices.requests]
        kind: DeviceClass.resource.k8s.io
        names: ["{exactly.deviceClassName}", "{deviceClassName}", "{firstAvailable.deviceClassName}"]
        namespaces: ["*"]
        how: it requests devices of
  # A migration fails for good if its kind is not served within about a minute.
  - match: [StorageVersionMigration.storagemigration.k8s.io]
    after:
      - kind: CustomResourceDefinition.apiextensions.k8s.io
        names: ["{spec.resource.resource}.{spec.resource.group}"]
        namespaces: ["*"]
        how: CRD to migrate
    health:
      rules:
        - when: status.?conditions.orValue([]).exists(c, c.type == 'Failed' && c.status == 'True')
          status: Failed
          message: the migration failed
          details: [status.conditions.message]
      conditions: [Succeeded]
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
---
object:
  apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  spec: {minReplicas: 0, scaleTargetRef: {kind: StatefulSet, name: worker}}
beside: [{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: worker}, spec: {replicas: 0}}]
want:
  mistakes: never starts its workload on a new cluster, because that has 0 replicas in the manifests
---
object:
  apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  spec: {minReplicas: 0, scaleTargetRef: {kind: Deployment, name: worker}}
beside:
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: worker}, spec: {}}
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: other}, spec: {replicas: 0}}
want:
  mistakes: ''
---
object:
  apiVersion: resource.k8s.io/v1
  kind: ResourceClaimTemplate
  spec: {spec: {devices: {requests: [{exactly: {deviceClassName: gpu}}, {firstAvailable: [{deviceClassName: nic}]}]}}}
want:
  needs: DeviceClass.resource.k8s.io gpu, DeviceClass.resource.k8s.io nic
---
object:
  apiVersion: storagemigration.k8s.io/v1
  kind: StorageVersionMigration
  spec: {resource: {group: example.com, resource: widgets}}
  status: {conditions: [{type: Failed, status: "True", message: resource does not exist}]}
want:
  after: CustomResourceDefinition.apiextensions.k8s.io widgets.example.com
  health: 'Failed: the migration failed: resource does not exist'
