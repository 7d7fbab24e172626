# Rebuilds the cluster "dev" on Google Cloud. See docs/guides/providers.md.
apiVersion: refloat.dev/v1beta1
kind: RecoveryPlan
metadata: {name: dev, namespace: fleet}
spec:
  source:
    url: https://git.example.com/platform/fleet.git
    ref: {branch: main}
  cluster:
    name: dev
    path: examples/providers/gcp/cluster
    variables:
      KUBERNETES_VERSION: v1.35.8
      GCP_PROJECT: example-project
      GCP_REGION: europe-west4
      GCP_ZONE: europe-west4-a
      GCP_IMAGE: ubuntu-2404-kube-v1-35-8
    ready:
      timeout: 30m
      minReadyNodes: 0   # no node is Ready before the pod network is applied
  state:
    # Replace this with your workloads, and add the pod network, the cloud controller manager and a storage driver.
    - path: examples/shop/clusters/dev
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
