name: tofu-controller
source: github.com/flux-iac/tofu-controller, v0.16.5
controllers:
  - images: [tf-controller, tofu-controller, flux-iac/branch-planner]
    names: [tf-controller, tofu-controller]
    handles: ["*.infra.contrib.fluxcd.io"]
    drill: Stop
    why: it would change resources outside the cluster
kinds:
  - match: [Terraform.infra.contrib.fluxcd.io]
    drill:
      set: {spec: {suspend: true}}
      allowCredentials: true
      change: is suspended
      rule: CloudResource
      why: it would change resources outside the cluster
    creates:
      - {kind: Secret, names: ["{spec.writeOutputsToSecret.name}"]}
---
image: ghcr.io/flux-iac/tofu-controller
want:
  drill: has 0 replicas
---
object:
  apiVersion: infra.contrib.fluxcd.io/v1alpha2
  kind: Terraform
  spec: {writeOutputsToSecret: {name: outputs}}
want:
  createsSecret: outputs
  drill: is suspended
---
image: ghcr.io/flux-iac/branch-planner
want:
  drill: has 0 replicas
