name: Flux
source: github.com/fluxcd/flux2
# What a Kustomization or HelmRelease renders is code, in manifests/gitops/flux.
controllers:
  - name: kustomize-controller
    images: ["*kustomize-controller*", "*kustomize-controller*/*"]
    handles: ["*.kustomize.toolkit.fluxcd.io"]
    required: true
  - name: helm-controller
    images: ["*helm-controller*", "*helm-controller*/*"]
    handles: ["*.helm.toolkit.fluxcd.io"]
    required: true
  - name: source-controller
    images: ["*source-controller*", "*source-controller*/*"]
    handles: ["*.source.toolkit.fluxcd.io"]
    required: true
kinds:
  - match:
      - Kustomization.kustomize.toolkit.fluxcd.io
      - HelmRelease.helm.toolkit.fluxcd.io
      - GitRepository.source.toolkit.fluxcd.io
      - OCIRepository.source.toolkit.fluxcd.io
      - Bucket.source.toolkit.fluxcd.io
      - HelmRepository.source.toolkit.fluxcd.io
      - HelmChart.source.toolkit.fluxcd.io
    drill:
      set: {spec: {suspend: true}}
      allowCredentials: true
      change: is suspended
      ignoreHealth: true
      rule: GitOps
      why: it would restore what the drill changes
  - match: [Alert.notification.toolkit.fluxcd.io, Receiver.notification.toolkit.fluxcd.io]
    drill:
      set: {spec: {suspend: true}}
      allowCredentials: true
      change: is suspended
      ignoreHealth: true
      rule: GitOps
      why: it would send notifications about the drill
  - match: [ImageRepository.image.toolkit.fluxcd.io, ImageUpdateAutomation.image.toolkit.fluxcd.io]
    drill:
      set: {spec: {suspend: true}}
      allowCredentials: true
      change: is suspended
      ignoreHealth: true
      rule: GitOps
      why: it would write to the Git repository
  - match:
      - "*.kustomize.toolkit.fluxcd.io"
      - "*.helm.toolkit.fluxcd.io"
      - "*.source.toolkit.fluxcd.io"
      - ImageUpdateAutomation.image.toolkit.fluxcd.io
    except: [ExternalArtifact.source.toolkit.fluxcd.io]
    suspend: {spec: {suspend: true}}
  - match:
      - GitRepository.source.toolkit.fluxcd.io
      - OCIRepository.source.toolkit.fluxcd.io
      - HelmRepository.source.toolkit.fluxcd.io
    repository: spec.url
  - match: ["*.source.toolkit.fluxcd.io", ImageRepository.image.toolkit.fluxcd.io, ImagePolicy.image.toolkit.fluxcd.io]
    noPods: true
  - match:
      - "*.source.toolkit.fluxcd.io"
      - "*.kustomize.toolkit.fluxcd.io"
      - "*.helm.toolkit.fluxcd.io"
      - ImagePolicy.image.toolkit.fluxcd.io
      - Provider.notification.toolkit.fluxcd.io
    harmless: true
---
object: {apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization}
want:
  drill: is suspended
