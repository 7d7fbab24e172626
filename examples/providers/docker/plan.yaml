# Rebuilds the cluster "dev" on Docker. See docs/guides/providers.md.
apiVersion: refloat.dev/v1beta1
kind: RecoveryPlan
metadata: {name: dev, namespace: fleet}
spec:
  source:
    url: https://git.example.com/platform/fleet.git
    ref: {branch: main}
  cluster:
    name: dev
    path: examples/providers/docker/cluster
    variables:
      KUBERNETES_VERSION: v1.35.8
    ready:
      minReadyNodes: 0   # no node is Ready before the pod network is applied
  state:
    # Replace this with your workloads, and add the pod network and a storage driver.
    - path: examples/shop/clusters/dev
  drill:
    patches:
      - target: {kind: MachineDeployment}
        patch: "spec: {replicas: 1}"
