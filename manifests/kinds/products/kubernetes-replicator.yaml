name: kubernetes-replicator
source: github.com/mittwald/kubernetes-replicator
kinds:
  - match: [Secret, ConfigMap]
    creates:
      - kind: "{kind}"
        when: annotations[?'replicator.v1.mittwald.de/replicate-to'].orValue('') != ''
        names: ["{metadata.name}"]
        namespaces: ["{metadata.annotations.replicator.v1.mittwald.de/replicate-to}"]
      - kind: "{kind}"
        when: annotations[?'replicator.v1.mittwald.de/replicate-to-matching'].hasValue()
        names: ["{metadata.name}"]
        namespaces: ["*"]
  # These pass the annotations of their template on to their Secret.
  - match: [Certificate.cert-manager.io, SealedSecret.bitnami.com, ExternalSecret.external-secrets.io]
    creates:
      - kind: Secret
        when: >-
          [spec.?secretTemplate.annotations, spec.?template.metadata.annotations, spec.?target.template.metadata.annotations].exists(a,
          a[?'replicator.v1.mittwald.de/replicate-to'].orValue('') != '' ||
          a[?'replicator.v1.mittwald.de/replicate-to-matching'].hasValue())
        names: ["{spec.secretName}", "{spec.target.name}", "{metadata.name}"]
        namespaces:
          - "{spec.secretTemplate.annotations.replicator.v1.mittwald.de/replicate-to}"
          - "{spec.template.metadata.annotations.replicator.v1.mittwald.de/replicate-to}"
          - "{spec.target.template.metadata.annotations.replicator.v1.mittwald.de/replicate-to}"
          - "*"
---
object:
  apiVersion: v1
  kind: Secret
  metadata:
    annotations:
      replicator.v1.mittwald.de/replicate-to: api, web
want:
  creates: Secret api/example, Secret web/example
---
object:
  apiVersion: v1
  kind: Secret
  metadata:
    annotations:
      replicator.v1.mittwald.de/replicate-to: team-.*
want:
  creates: Secret example
---
object:
  apiVersion: v1
  kind: Secret
  metadata:
    annotations:
      replicator.v1.mittwald.de/replicate-to-matching: tier=web
want:
  creates: Secret example
