name: Actions Runner Controller
source: github.com/actions/actions-runner-controller
controllers:
  - images: [gha-runner-scale-set-controller, actions-runner-controller, actions-runner]
    names: [gha-rs-controller, actions-runner-controller]
    handles: ["*.actions.github.com", "*.actions.summerwind.dev"]
    drill: Stop
    why: it would run real jobs
---
image: example.com/gha-runner-scale-set-controller:1.0
want:
  drill: has 0 replicas
