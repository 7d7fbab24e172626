name: Actions Runner Controller
source: github.com/actions/actions-runner-controller, commit 2ee6b3b8 (June 2026); only images and kinds were checked
controllers:
  - images: [gha-runner-scale-set-controller, actions-runner-controller, actions-runner]
    names: [gha-rs-controller, actions-runner-controller]
    handles: ["*.actions.github.com", "*.actions.summerwind.dev"]
    drill: Stop
    why: it would run real jobs
kinds:
  - match: ["*.actions.github.com", "*.actions.summerwind.dev"]
    drill:
      omit: true
      rule: CloudResource
      why: it would run real jobs
---
image: ghcr.io/actions/gha-runner-scale-set-controller
want:
  drill: has 0 replicas
---
object: {apiVersion: actions.github.com/v1alpha1, kind: AutoscalingRunnerSet}
want:
  drill: is omitted
