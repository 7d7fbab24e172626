name: Strimzi
source: github.com/strimzi/strimzi-kafka-operator
kinds:
  - match: ["*.kafka.strimzi.io"]
    derivesSecrets: true
  - match: [KafkaUser.kafka.strimzi.io]
    creates:
      - {kind: Secret, names: ["{metadata.name}"]}
  - match: ["KafkaConnect*.kafka.strimzi.io", "KafkaMirrorMaker*.kafka.strimzi.io", KafkaBridge.kafka.strimzi.io]
    drill:
      omit: true
      rule: Messages
      why: it could read from and write to real systems
  - match: [Kafka.kafka.strimzi.io, KafkaNodePool.kafka.strimzi.io, KafkaTopic.kafka.strimzi.io, KafkaUser.kafka.strimzi.io]
    harmless: true
---
object: {apiVersion: kafka.strimzi.io/v1beta2, kind: Kafka}
want:
  createsSecret: example-cluster-ca-cert
---
object: {apiVersion: kafka.strimzi.io/v1, kind: KafkaConnector}
want:
  drill: is omitted
