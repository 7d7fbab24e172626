apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: app, namespace: flux-system}
spec:
  chart:
    spec:
      chart: ./chart
      sourceRef: {kind: GitRepository, name: flux-system}
  postRenderers: [{kustomize: {patches: [{target: {kind: Thing}, patch: "apiVersion: example.com/v1\nkind: Thing\nmetadata: {name: a}\nspec:\n  a: 1"}]}}]
