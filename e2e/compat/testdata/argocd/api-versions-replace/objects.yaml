- application: /web
  objects:
  - object:
      apiVersion: v1
      data:
        kinds: 'true false true true '
      kind: ConfigMap
      metadata:
        annotations:
          argocd.argoproj.io/tracking-id: web:/ConfigMap:demo/rel-sub-demo
        name: rel-sub-demo
        namespace: demo
    phase: Sync
    wave: 0
