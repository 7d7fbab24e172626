name: Pulumi
source: github.com/pulumi/pulumi-kubernetes-operator
controllers:
  - images: [pulumi-kubernetes-operator]
    names: [pulumi-kubernetes-operator]
    handles: ["*.*.pulumi.com"]
    drill: Stop
    why: it would change resources outside the cluster
kinds:
  - match: [Stack.pulumi.com]
    drill:
      omit: true
      rule: CloudResource
      why: it would change resources outside the cluster
---
object: {apiVersion: pulumi.com/v1, kind: Stack}
want:
  drill: is omitted
