- application: argocd/web
  objects:
  - object:
      apiVersion: v1
      data:
        a: 'x

          '
      kind: ConfigMap
      metadata:
        annotations:
          argocd.argoproj.io/tracking-id: web:/ConfigMap:demo/a
        name: a
        namespace: demo
    phase: Sync
    wave: 0
