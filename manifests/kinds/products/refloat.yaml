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
---
object: {apiVersion: refloat.dev/v1alpha1, kind: RecoveryRun}
want:
  drill: is omitted
---
image: refloat
want:
  drill: has 0 replicas
