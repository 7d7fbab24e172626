# Rebuilds the cluster "dev" on Proxmox VE. See docs/guides/providers.md.
apiVersion: refloat.dev/v1beta1
kind: RecoveryPlan
metadata: {name: dev, namespace: fleet}
spec:
  source:
    url: https://git.example.com/platform/fleet.git
    ref: {branch: main}
  cluster:
    name: dev
    path: examples/providers/proxmox/cluster
    variables:
      KUBERNETES_VERSION: v1.35.8
      KUBE_VIP_IMAGE: registry.example.com/kube-vip/kube-vip:v0.8.10
      CONTROL_PLANE_IP: 10.20.0.50
      NODE_IP_RANGE: 10.20.0.100-10.20.0.119
      GATEWAY: 10.20.0.1
      DNS_SERVER: 10.20.0.2
      PROXMOX_NODE: pve1
      PROXMOX_BRIDGE: vmbr0
    ready:
      timeout: 30m
      minReadyNodes: 0   # no node is Ready before the pod network is applied
  state:
    # Replace this with your workloads, and add the pod network and a storage driver.
    - path: examples/shop/clusters/dev
  drill:
    variables:   # reserve these for drills of this plan
      CONTROL_PLANE_IP: 10.20.0.51
      NODE_IP_RANGE: 10.20.0.120-10.20.0.139
    patches:
      - target: {kind: MachineDeployment}
        patch: "spec: {replicas: 1}"
