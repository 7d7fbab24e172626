# No dependsOn and no startup check: only Refloat orders the issuers after the webhook.
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: cert-manager, namespace: flux-system}
spec:
  interval: 1h
  releaseName: cert-manager
  targetNamespace: cert-manager
  install: {createNamespace: true}
  chart: {spec: {chart: ./vendor/cert-manager, sourceRef: {kind: GitRepository, name: flux-system}}}
  values:
    crds: {enabled: true}
    startupapicheck: {enabled: false}
    image: &image {repository: example.com/cert-manager, tag: "1"}
    extraEnv: [{name: COMPONENT, value: controller}]
    webhook:
      image: *image
      extraEnv: [{name: COMPONENT, value: webhook}]
    cainjector:
      image: *image
      extraEnv: [{name: COMPONENT, value: cainjector}]
      # The test sets this label late.
      nodeSelector: {example.com/injector: "yes"}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: certificates, namespace: flux-system}
spec: {path: ./certificates, prune: true, interval: 1h, sourceRef: {kind: GitRepository, name: flux-system}}
