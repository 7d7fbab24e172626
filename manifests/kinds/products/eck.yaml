name: Elastic Cloud on Kubernetes
source: elastic.co/docs
kinds:
  - match: ["*.elasticsearch.k8s.elastic.co", "*.kibana.k8s.elastic.co"]
    derivesSecrets: true
  - match: [Elasticsearch.elasticsearch.k8s.elastic.co]
    health: {phase: Ready}
    creates:
      - {kind: Secret, names: ["{metadata.name}-es-elastic-user"]}
---
object:
  apiVersion: elasticsearch.k8s.elastic.co/v1
  kind: Elasticsearch
  status: {phase: ApplyingChanges}
want:
  health: 'Progressing: its phase is "ApplyingChanges", not Ready'
  createsSecret: example-es-elastic-user
