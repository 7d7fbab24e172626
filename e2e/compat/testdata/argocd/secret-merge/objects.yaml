- application: argocd/web
  objects:
  - object:
      apiVersion: v1
      data:
        a: b2xk
        b: bmV3
      kind: Secret
      metadata:
        annotations:
          argocd.argoproj.io/tracking-id: web:/Secret:demo/s
        name: s
        namespace: demo
      type: Opaque
    phase: Sync
    wave: 0
