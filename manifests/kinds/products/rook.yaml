name: Rook
source: github.com/rook/rook
nodeDirectories: [/var/lib/rook]
kinds:
  - match: [ObjectBucketClaim.objectbucket.io]
    creates:
      - {kind: Secret, names: ["{metadata.name}"]}
      - {kind: ConfigMap, names: ["{metadata.name}"]}
---
object: {apiVersion: objectbucket.io/v1alpha1, kind: ObjectBucketClaim}
want:
  createsSecret: example
