name: Linkerd
source: github.com/linkerd/linkerd2
kinds:
  - match: ["*.multicluster.linkerd.io", "*.*.multicluster.linkerd.io"]
    drill:
      omit: true
      rule: Announcement
      why: it would connect the drill to the mesh of the real cluster
---
object: {apiVersion: multicluster.linkerd.io/v1alpha1, kind: Link}
want:
  drill: is omitted
