name: Flux
ran: kustomize-controller 1.9.4, helm-controller 1.6.3, source-controller 1.9.5
source: github.com/fluxcd/flux2
# What a Kustomization or HelmRelease renders is code, in manifests/gitops/flux.
pruners:
  - managers: [kustomize-controller]
    keepAnnotation: kustomize.toolkit.fluxcd.io/prune
    keepValues: [disabled]
    marks: [kustomize.toolkit.fluxcd.io/name, kustomize.toolkit.fluxcd.io/namespace]
  - managers: [helm-controller]
    keepAnnotation: helm.sh/resource-policy
    keepValues: [keep]
    marks: [helm.toolkit.fluxcd.io/name, helm.toolkit.fluxcd.io/namespace, meta.helm.sh/release-name]
replacingAnnotations: {kustomize.toolkit.fluxcd.io/force: enabled, helm.sh/hook: ""}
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
  - match: [HelmChart.source.toolkit.fluxcd.io]
    derived:
      - {by: [helm-controller], why: the chart of a HelmRelease}
  # Upgrades and tests run hooks that an installation does not have, and Helm never prunes them. These kinds hold no data.
  - match: [Job.batch, Pod, ConfigMap, ServiceAccount, "*.rbac.authorization.k8s.io"]
    derived:
      - {when: "'helm.sh/hook' in annotations", by: [helm-controller], why: a hook of an upgrade or a test}
  - match: ["*.*.toolkit.fluxcd.io"]
    ownFields:
      - {in: metadata.annotations, keys: [reconcile.fluxcd.io/requestedAt, reconcile.fluxcd.io/forceAt, reconcile.fluxcd.io/resetAt]}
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
---
object: {apiVersion: source.toolkit.fluxcd.io/v1, kind: HelmChart, metadata: {managedFields: [{manager: helm-controller}]}}
want:
  derived: the chart of a HelmRelease
