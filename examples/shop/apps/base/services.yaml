# The services behind the storefront. Each is a release of charts/service.
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: accounts}
spec:
  interval: 1h
  chart:
    spec:
      chart: ./examples/shop/charts/service
      sourceRef: {kind: GitRepository, name: flux-system, namespace: flux-system}
  values:
    tag: 2.2.0
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: cart}
spec:
  interval: 1h
  chart:
    spec:
      chart: ./examples/shop/charts/service
      sourceRef: {kind: GitRepository, name: flux-system, namespace: flux-system}
  values:
    tag: 1.8.1
    settings: {KEEP_FOR: 72h}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: search}
spec:
  interval: 1h
  chart:
    spec:
      chart: ./examples/shop/charts/service
      sourceRef: {kind: GitRepository, name: flux-system, namespace: flux-system}
  values:
    tag: 0.7.3
    settings: {CATALOG: "http://catalog"}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: payments}
spec:
  interval: 1h
  chart:
    spec:
      chart: ./examples/shop/charts/service
      sourceRef: {kind: GitRepository, name: flux-system, namespace: flux-system}
  values:
    tag: 3.0.5
    settings: {MODE: live}
    clients: [{podSelector: {matchLabels: {app: orders}}}]
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: orders}
spec:
  dependsOn: [{name: payments}]
  interval: 1h
  chart:
    spec:
      chart: ./examples/shop/charts/service
      sourceRef: {kind: GitRepository, name: flux-system, namespace: flux-system}
  values:
    tag: 4.1.0
    settings: {DATABASE: "database:5432", PAYMENTS: "http://payments"}
