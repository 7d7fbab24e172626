name: Flux Operator
source: fluxcd.control-plane.io/operator
pruners:
  - managers: [flux-operator]
    keepAnnotation: fluxcd.controlplane.io/prune
    keepValues: [disabled]
    marks: [resourceset.fluxcd.controlplane.io/name, resourceset.fluxcd.controlplane.io/namespace]
kinds:
  - match: [FluxReport.fluxcd.controlplane.io]
    record: a report of the Flux Operator
  - match: [FluxInstance.fluxcd.controlplane.io, ResourceSet.fluxcd.controlplane.io]
    suspend: {metadata: {annotations: {fluxcd.controlplane.io/reconcile: disabled}}}
    drill:
      set: {metadata: {annotations: {fluxcd.controlplane.io/reconcile: disabled}}}
      allowCredentials: true
      rule: GitOps
      why: it would restore what the drill changes
  - match: [FluxInstance.fluxcd.controlplane.io]
    installsCRDs: [kustomize.toolkit.fluxcd.io, helm.toolkit.fluxcd.io]
    needs:
      - {kind: Secret, names: ["{spec.sync.pullSecret}"], how: it reads its repository with}
---
object: {apiVersion: fluxcd.controlplane.io/v1, kind: FluxInstance, spec: {sync: {pullSecret: git}}}
want:
  needs: Secret shop/git
  installs: helm.toolkit.fluxcd.io
  drill: is paused
