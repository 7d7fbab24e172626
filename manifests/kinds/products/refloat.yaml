name: Refloat
source: this repository
controllers:
  - images: [refloat]
    names: [refloat]
    handles: ["*.refloat.dev"]
    drill: Stop
    why: it would rebuild clusters
kinds:
  - match: [RecoverySchedule.refloat.dev, FailoverPolicy.refloat.dev, RecoveryRun.refloat.dev]
    drill:
      omit: true
      rule: CloudResource
      why: it would rebuild clusters
  - match: [ConfigMap, Pod, PersistentVolume, Job.batch, "*.snapshot.storage.k8s.io", "*.volsync.backube"]
    derived:
      - when: "'refloat.dev/data' in labels"
        why: a run created it to back up or restore data
---
object: {apiVersion: refloat.dev/v1beta1, kind: RecoveryRun}
want:
  drill: is omitted
---
image: refloat
want:
  drill: has 0 replicas
---
object: {apiVersion: v1, kind: ConfigMap, metadata: {name: refloat-data, labels: {refloat.dev/data: record}}}
want:
  derived: a run created it to back up or restore data
