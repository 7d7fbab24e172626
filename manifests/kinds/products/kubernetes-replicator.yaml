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
