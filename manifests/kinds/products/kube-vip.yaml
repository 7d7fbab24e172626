name: kube-vip
source: github.com/kube-vip/kube-vip
addressAnnotations: [kube-vip.io/loadbalancerIPs]
controllers:
  - images: [kube-vip, kube-vip-iptables, kube-vip-cloud-provider]
    names: [kube-vip, kube-vip-ds, kube-vip-cloud-provider]
    drill: Stop
    why: it would take over addresses of the real cluster
---
image: example.com/kube-vip:1.0
want:
  drill: has 0 replicas
