name: Karpenter
source: github.com/kubernetes-sigs/karpenter, commit 22664681 (August 2026); only kinds and fields were checked
# These parts are code:
# - manifests/drill/needs.go finds the pods that need its nodes.
controllers:
  - images: [karpenter, karpenter/controller]
    names: [karpenter]
    handles: ["*.karpenter.sh", "*.karpenter.k8s.aws", "*.karpenter.azure.com"]
    drill: Stop
    why: it would create and delete machines
kinds:
  - match: [NodeClaim.karpenter.sh]
    external:
      type: Machine
      id: "{status.providerID}"
      deadlineAnnotation: karpenter.sh/nodeclaim-termination-timestamp
  - match: [NodePool.karpenter.sh]
    nodeLabel: karpenter.sh/nodepool
    external:
      type: Machine
      composes: true
---
image: public.ecr.aws/karpenter/controller
want:
  drill: has 0 replicas
---
object:
  apiVersion: karpenter.sh/v1
  kind: NodeClaim
  status: {providerID: "aws:///zone/i-1"}
want:
  external: 'Machine aws:///zone/i-1: deleted'
