name: AWS Controllers for Kubernetes
source: github.com/aws-controllers-k8s, runtime 95428e7 and s3-controller 1051f76 (August 2026); only the image, the kinds
  and the annotations were checked
controllers:
  - images: [aws-controllers-k8s/*]
    handles: ["*.services.k8s.aws", "*.*.services.k8s.aws"]
    drill: Stop
    why: it would create or take over cloud resources
kinds:
  - match: ["*.*.services.k8s.aws"]
    drill:
      set: {metadata: {annotations: {services.k8s.aws/read-only: "true", services.k8s.aws/deletion-policy: retain}}}
      ignoreHealth: true
      rule: CloudResource
      why: it represents a resource outside the cluster
    external:
      type: CloudResource
      byKindName: true
      id: "{status.ackResourceMetadata.arn}"
      keep: 'the annotation services.k8s.aws/deletion-policy: retain'
      keptIf:
        # The controller ignores this annotation if its feature gate ReadOnlyResources is off.
        - when: annotations[?'services.k8s.aws/read-only'].orValue('') == 'true'
          why: its annotation services.k8s.aws/read-only is true
        - when: annotations[?'services.k8s.aws/deletion-policy'].orValue('') == 'retain'
          why: its annotation services.k8s.aws/deletion-policy is retain
        - when: annotations[?'services.k8s.aws/deletion-policy'].or(namespaceAnnotations[?group + '/deletion-policy']).orValue('') == 'retain'
          why: the deletion-policy annotation of its namespace is retain
---
image: public.ecr.aws/aws-controllers-k8s/s3-controller
want:
  drill: has 0 replicas
---
object:
  apiVersion: s3.services.k8s.aws/v1alpha1
  kind: Bucket
  status: {ackResourceMetadata: {arn: "arn:aws:s3:::pictures"}}
want:
  external: 'CloudResource arn:aws:s3:::pictures: deleted'
  drill: is paused
