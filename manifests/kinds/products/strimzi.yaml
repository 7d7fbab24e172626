name: Strimzi
source: github.com/strimzi/strimzi-kafka-operator
kinds:
  - match: ["*.kafka.strimzi.io"]
    derivesSecrets: true
    imagesInSpec: true
  - match: [KafkaUser.kafka.strimzi.io]
    creates:
      - {kind: Secret, names: ["{metadata.name}"]}
---
object: {apiVersion: kafka.strimzi.io/v1beta2, kind: Kafka}
want:
  createsSecret: example-cluster-ca-cert
