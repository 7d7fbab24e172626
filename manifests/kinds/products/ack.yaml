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
    health:
      # Before runtime v0.53.0, objects have no condition Ready.
      rules:
        - when: status.?conditions.orValue([]).exists(c, c.type == 'ACK.Terminal' && c.status == 'True')
          status: Failed
          message: its controller has given up
          details: [status.conditions.message]
        - when: status.?conditions.orValue([]).exists(c, c.type == 'Ready' && c.status == 'True')
          status: Healthy
      conditions: [ACK.ResourceSynced]
    # failOnResourceUnmanaged in pkg/runtime/reconciler.go of runtime v0.61.0
    mistakes:
      - rule: kept-but-not-found
        when: >-
          annotations[?'services.k8s.aws/deletion-policy'].or(namespaceAnnotations[?group + '/deletion-policy']).orValue('') == 'retain' &&
          annotations[?'services.k8s.aws/read-only'].orValue('') != 'true' && (!('services.k8s.aws/adoption-policy' in annotations) ||
            group.matches('^(ec2|efs|kms|route53|acm|cloudfront|cognitoidentityprovider)[.]') && !('services.k8s.aws/adoption-fields' in annotations))
        message: is retained but not adopted, so the controller of the next cluster stops at the existing resource or creates a second one
        fix: 'Add the annotation services.k8s.aws/adoption-policy: adopt-or-create. If AWS generates the ID, put that into services.k8s.aws/adoption-fields.'
    external:
      type: CloudResource
      byKindName: true
      id: "{status.ackResourceMetadata.arn}"
      keep: 'the annotations services.k8s.aws/deletion-policy: retain and services.k8s.aws/adoption-policy: adopt-or-create'
      keptIf:
        # The controller ignores this annotation if its feature gate ReadOnlyResources is off.
        - when: annotations[?'services.k8s.aws/read-only'].orValue('') == 'true'
          why: its annotation services.k8s.aws/read-only is true
        - when: annotations[?'services.k8s.aws/deletion-policy'].orValue('') == 'retain'
          why: its annotation services.k8s.aws/deletion-policy is retain
        - when: annotations[?'services.k8s.aws/deletion-policy'].or(namespaceAnnotations[?group + '/deletion-policy']).orValue('') == 'retain'
          why: the deletion-policy annotation of its namespace is retain
  - match: [Role.iam.services.k8s.aws]
    mistakes:
      - rule: kept-but-not-found
        when: "!['services.k8s.aws/adoption-policy', 'services.k8s.aws/read-only', 'services.k8s.aws/deletion-policy', 'refloat.dev/disposable'].exists(key, key in annotations)"
        message: is a role, which a teardown keeps, but it is not adopted, so the controller of the next cluster stops at it
        fix: 'Add the annotation services.k8s.aws/adoption-policy: adopt-or-create.'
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
---
object: {apiVersion: s3.services.k8s.aws/v1alpha1, kind: Bucket}
beside:
  - {apiVersion: v1, kind: Namespace, metadata: {name: shop, annotations: {s3.services.k8s.aws/deletion-policy: retain}}}
want:
  mistakes: is retained but not adopted, so the controller of the next cluster stops at the existing resource or creates a second one
---
object:
  apiVersion: s3.services.k8s.aws/v1alpha1
  kind: Bucket
  metadata: {annotations: {services.k8s.aws/deletion-policy: retain, services.k8s.aws/adoption-policy: adopt-or-create}}
  status: {conditions: [{type: ACK.Terminal, status: "True", message: Resource already exists}]}
want:
  mistakes: ''
  health: 'Failed: its controller has given up: Resource already exists'
---
object:
  apiVersion: ec2.services.k8s.aws/v1alpha1
  kind: VPC
  metadata: {annotations: {services.k8s.aws/deletion-policy: retain, services.k8s.aws/adoption-policy: adopt-or-create}}
want:
  mistakes: is retained but not adopted, so the controller of the next cluster stops at the existing resource or creates a second one
