name: KEDA
ran: 2.21.0, without its metrics server
source: github.com/kedacore/keda
controllers:
  - images: [kedacore/keda]
    handles: ["*.keda.sh", "*.eventing.keda.sh"]
kinds:
  - match: ["*.keda.sh"]
    readsSecrets: true
  - match: [ScaledObject.keda.sh]
    scaleTarget: spec.scaleTargetRef
  - match: [ScaledJob.keda.sh]
    podTemplates: [spec.jobTargetRef.template]
  - match: [ScaledObject.keda.sh, TriggerAuthentication.keda.sh]
    noPods: true
  - match: [ScaledJob.keda.sh, "*EventSource.eventing.keda.sh"]
    drill:
      omit: true
      rule: Messages
      why: it would take work from real queues, or send events
  - match: [ScaledObject.keda.sh, "*TriggerAuthentication.keda.sh"]
    harmless: true
---
object:
  apiVersion: keda.sh/v1alpha1
  kind: ScaledJob
  spec: {jobTargetRef: {template: {spec: {containers: [{name: main, image: "app:1"}]}}}}
want:
  images: app:1
---
object: {apiVersion: keda.sh/v1alpha1, kind: ScaledJob}
want:
  drill: is omitted
