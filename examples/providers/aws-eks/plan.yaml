# Rebuilds the cluster "dev" on EKS. See docs/guides/providers.md.
apiVersion: refloat.dev/v1beta1
kind: RecoveryPlan
metadata: {name: dev, namespace: fleet}
spec:
  source:
    url: https://git.example.com/platform/fleet.git
    ref: {branch: main}
  cluster:
    name: dev
    path: examples/providers/aws-eks/cluster
    variables:
      KUBERNETES_VERSION: v1.35
      AWS_REGION: eu-west-1
    ready:
      timeout: 40m
  state:
    # Replace this with your workloads, and add a storage driver.
    - path: examples/shop/clusters/dev
  teardown:
    timeout: 45m
  drill:
    patches:
      - target: {kind: MachinePool}
        patch: "spec: {replicas: 1}"
