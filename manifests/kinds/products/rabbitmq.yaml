name: RabbitMQ
source: github.com/rabbitmq/cluster-operator
kinds:
  - match: ["*.rabbitmq.com"]
    derivesSecrets: true
  - match: [RabbitmqCluster.rabbitmq.com]
    creates:
      - {kind: Secret, names: ["{metadata.name}-default-user"]}
---
object: {apiVersion: rabbitmq.com/v1beta1, kind: RabbitmqCluster}
want:
  createsSecret: example-default-user
