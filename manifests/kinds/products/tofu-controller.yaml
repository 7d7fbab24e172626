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
    # controllers/tf_controller_backend.go
    mistakes:
      - rule: kept-but-not-found
        when: >-
          !has(spec.cloud) && !spec.?backendConfig.disable.orValue(false) &&
          spec.?backendConfig.customConfiguration.orValue('').matches('^\\s*$|backend\\s+"?kubernetes')
        message: keeps its Terraform state in a Secret of the cluster, so the next cluster creates all resources again
        fix: Set spec.backendConfig.customConfiguration to a backend outside of the cluster, or add that Secret to spec.keptSecrets of a RecoveryPlan.
        unlessKept: true
        keptAs:
          - kind: Secret
            names:
              - tfstate-{spec.workspace}-{spec.backendConfig.secretSuffix}
              - tfstate-default-{spec.backendConfig.secretSuffix}
              - tfstate-{spec.workspace}-{metadata.name}
              - tfstate-default-{metadata.name}
    external:
      type: CloudResource
      keep: nothing
      keptIf:
        - when: "true"
          why: Refloat does not destroy what Terraform created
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
---
object: {apiVersion: infra.contrib.fluxcd.io/v1alpha2, kind: Terraform}
want:
  mistakes: keeps its Terraform state in a Secret of the cluster, so the next cluster creates all resources again
  external: 'CloudResource without an ID: Refloat does not destroy what Terraform created'
---
object:
  apiVersion: infra.contrib.fluxcd.io/v1alpha2
  kind: Terraform
  spec: {backendConfig: {customConfiguration: 'backend "s3" {}'}}
want:
  mistakes: ''
---
object:
  apiVersion: infra.contrib.fluxcd.io/v1alpha2
  kind: Terraform
  spec: {backendConfig: {customConfiguration: 'backend "kubernetes" {}'}}
want:
  mistakes: keeps its Terraform state in a Secret of the cluster, so the next cluster creates all resources again
