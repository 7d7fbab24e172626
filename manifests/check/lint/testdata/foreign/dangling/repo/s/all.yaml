apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: apps, namespace: default}
spec: {interval: 1m, path: ./apps, prune: true, sourceRef: {kind: GitRepository, name: nowhere}}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: web, namespace: default}
spec: {interval: 1m, chart: {spec: {chart: web, sourceRef: {kind: HelmRepository, name: gone}}}}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: db, namespace: default}
spec: {interval: 1m, chart: {spec: {chart: db, sourceRef: {kind: HelmRepository, name: gone}}}}
