name: Config Syncer
source: github.com/config-syncer/config-syncer, formerly Kubed
kinds:
  - match: [Secret, ConfigMap]
    creates:
      - kind: "{kind}"
        when: annotations[?'kubed.appscode.com/sync'].hasValue() || annotations[?'config.syncer.appscode.com/sync'].hasValue()
        names: ["{metadata.name}"]
        namespaces: ["*"]
---
object:
  apiVersion: v1
  kind: Secret
  metadata:
    annotations:
      kubed.appscode.com/sync: ""
want:
  creates: Secret example
