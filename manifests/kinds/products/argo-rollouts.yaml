name: Argo Rollouts
ran: 1.10.1
source: github.com/argoproj/argo-rollouts
controllers:
  - images: [argo-rollouts]
    handles: [Rollout.argoproj.io, Experiment.argoproj.io, "*Analysis*.argoproj.io"]
kinds:
  - match: [Service]
    ownFields:
      - {in: spec.selector, keys: [rollouts-pod-template-hash]}
  - match: [Rollout.argoproj.io]
    plainWorkload: true
    dataOnNodes: true
    health:
      rules:
        - when: status.?phase.orValue('') == 'Paused'
          status: Healthy
          message: paused
          details: [status.message]
        - when: status.?phase.orValue('') != 'Healthy'
          status: Progressing
          message: the rollout is "{status.phase}", not Healthy
          details: [status.message]
---
object:
  apiVersion: argoproj.io/v1alpha1
  kind: Rollout
  status: {phase: Paused}
want:
  health: 'Healthy: paused'
