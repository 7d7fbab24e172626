# The intervals are long, so that Flux sees a commit when the test says so.
apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: flux-system}
spec: {interval: 24h, url: "http://git.example.com/fleet.git", ref: {branch: main}}
---
apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata: {name: charts}
spec: {interval: 24h, url: "http://charts.example.com/charts"}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: flux-system}
spec: {interval: 24h, retryInterval: 2s, path: ./root, prune: true, sourceRef: {kind: GitRepository, name: flux-system}}
