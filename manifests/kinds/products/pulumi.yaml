name: Pulumi
source: github.com/pulumi/pulumi-kubernetes-operator, commit 475dbc6c (after v2.9.0)
controllers:
  - images: [pulumi-kubernetes-operator]
    names: [pulumi-kubernetes-operator]
    handles: ["*.pulumi.com", "*.auto.pulumi.com"]
    drill: Stop
    why: it would change resources outside the cluster
kinds:
  - match: ["*.pulumi.com", "*.auto.pulumi.com"]
    drill:
      omit: true
      rule: CloudResource
      why: it would change resources outside the cluster
---
object: {apiVersion: pulumi.com/v1, kind: Stack}
want:
  drill: is omitted
---
image: pulumi/pulumi-kubernetes-operator
want:
  drill: has 0 replicas
---
object: {apiVersion: auto.pulumi.com/v1alpha1, kind: Update}
want:
  drill: is omitted
