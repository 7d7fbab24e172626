# Rebuilds the cluster "dev" on vSphere. See docs/guides/providers.md.
apiVersion: refloat.dev/v1beta1
kind: RecoveryPlan
metadata: {name: dev, namespace: fleet}
spec:
  source:
    url: https://git.example.com/platform/fleet.git
    ref: {branch: main}
  cluster:
    name: dev
    path: examples/providers/vsphere/cluster
    variables:
      KUBERNETES_VERSION: v1.35.8
      KUBE_VIP_IMAGE: registry.example.com/kube-vip/kube-vip:v0.8.10
      CONTROL_PLANE_IP: 10.20.0.50
      VSPHERE_SERVER: vcenter.example.com
      VSPHERE_THUMBPRINT: "AB:AB:AB:AB:AB:AB:AB:AB:AB:AB:AB:AB:AB:AB:AB:AB:AB:AB:AB:AB"
      VSPHERE_DATACENTER: dc1
      VSPHERE_DATASTORE: datastore1
      VSPHERE_RESOURCE_POOL: /dc1/host/cluster1/Resources
      VSPHERE_FOLDER: kubernetes
      VSPHERE_NETWORK: kubernetes
      VSPHERE_TEMPLATE: ubuntu-2404-kube-v1.35.8
    ready:
      timeout: 30m
      minReadyNodes: 0   # no node is Ready before the pod network is applied
  state:
    # Replace this with your workloads, and add the pod network, the cloud controller manager and a storage driver.
    - path: examples/shop/clusters/dev
  bootstrapSecrets:
    - secretRef: {name: vsphere-cloud-secret}   # for the cloud controller manager
      namespace: kube-system
  drill:
    variables:   # reserve these for drills of this plan
      CONTROL_PLANE_IP: 10.20.0.51
    patches:
      - target: {kind: MachineDeployment}
        patch: "spec: {replicas: 1}"
    overrides:
      # The cloud controller manager runs in drills with its real credentials. Check its settings first: see docs/reference/providers.md.
      - namespace: kube-system
        name: "vsphere-cpi"
        action: Keep
        reason: "nodes take no pods without it, and it manages no routes"
