- application: argocd/web
  objects:
  - object:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          argocd.argoproj.io/tracking-id: web:/ConfigMap:demo/b-a
        name: b-a
        namespace: demo
    phase: Sync
    wave: 0
