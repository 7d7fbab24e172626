- application: argocd/web
  objects:
  - object:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          argocd.argoproj.io/tracking-id: web:/ConfigMap:demo/a
        labels:
          a: null
        name: a
        namespace: demo
    phase: Sync
    wave: 0
