# Rebuilds the dev cluster of examples/shop as "shop". For your own manifests, set source.url to their
# repository; a repository on this machine is file:///path/to/repository.
apiVersion: refloat.dev/v1beta1
kind: RecoveryPlan
metadata:
  name: shop
  namespace: default
  labels: {tier: dev}
spec:
  source:
    url: https://github.com/refloat-dev/refloat.git
    ref: {branch: main}
  cluster:
    name: shop
    path: examples/cluster
  state:
    - path: examples/shop/clusters/dev
  objective:
    recoveryTime: 5m
  access:   # who gets which role with refloat kubeconfig; the administrator of a sandbox is in this group
    - {group: "system:masters", clusterRole: cluster-admin}
