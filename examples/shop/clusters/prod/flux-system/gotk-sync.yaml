# The entry point of the cluster. flux bootstrap would add the controllers and the GitRepository
# flux-system. Without that object, the name means this repository, whatever its URL and branch.
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: flux-system
  namespace: flux-system
spec:
  interval: 10m
  path: ./examples/shop/clusters/prod
  prune: true
  sourceRef: {kind: GitRepository, name: flux-system}
