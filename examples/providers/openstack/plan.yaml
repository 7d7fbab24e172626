# Rebuilds the cluster "dev" on OpenStack. See docs/guides/providers.md.
apiVersion: refloat.dev/v1beta1
kind: RecoveryPlan
metadata: {name: dev, namespace: fleet}
spec:
  source:
    url: https://git.example.com/platform/fleet.git
    ref: {branch: main}
  cluster:
    name: dev
    path: examples/providers/openstack/cluster
    variables:
      KUBERNETES_VERSION: v1.35.8
      OPENSTACK_CLOUD: openstack
      OPENSTACK_EXTERNAL_NETWORK: public
      OPENSTACK_FLAVOR: m1.medium
      OPENSTACK_IMAGE: ubuntu-2404-kube-v1.35.8
      DNS_SERVER: 192.0.2.53
    ready:
      timeout: 30m
      minReadyNodes: 0   # no node is Ready before the pod network is applied
  state:
    # Replace this with your workloads, and add the pod network, the cloud controller manager and a storage driver.
    - path: examples/shop/clusters/dev
  bootstrapSecrets:
    - secretRef: {name: cloud-config}   # for the cloud controller manager
      namespace: kube-system
  drill:
    patches:
      - target: {kind: MachineDeployment}
        patch: "spec: {replicas: 1}"
    overrides:
      # The cloud controller manager runs in drills with its real credentials. Check its settings first: see docs/reference/providers.md.
      - namespace: kube-system
        name: "*cloud-controller-manager"
        action: Keep
        reason: "nodes take no pods without it, and it manages no routes"
