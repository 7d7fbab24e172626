# Rebuilds the cluster "dev" on ROSA. See docs/reference/openshift.md.
apiVersion: refloat.dev/v1beta1
kind: RecoveryPlan
metadata: {name: dev, namespace: fleet}
spec:
  source:
    url: https://git.example.com/platform/fleet.git
    ref: {branch: main}
  cluster:
    name: dev
    path: examples/providers/aws-rosa/cluster
    variables:
      OPENSHIFT_VERSION: 4.20.11
      AWS_REGION: eu-west-1
    ready:
      timeout: 60m
  knownKinds:
    # This declares all kinds and namespaces of OpenShift.
    - {group: config.openshift.io, kind: ClusterVersion, clusterScoped: true}
  state:
    # Replace this with your workloads.
    - path: examples/shop/clusters/dev
  teardown:
    timeout: 60m
