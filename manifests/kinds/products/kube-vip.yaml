name: kube-vip
source: github.com/kube-vip; only the images in helm-charts were checked, at commit 7a48df9 (May 2026)
addressAnnotations: [kube-vip.io/loadbalancerIPs]
controllers:
  - images: [kube-vip, kube-vip-iptables, kube-vip-cloud-provider]
    names: [kube-vip, kube-vip-ds, kube-vip-cloud-provider]
    drill: Stop
    why: it would take over addresses of the real cluster
---
image: ghcr.io/kube-vip/kube-vip
want:
  drill: has 0 replicas
