- application: argocd/a
  objects:
  - object:
      apiVersion: v1
      kind: Namespace
      metadata:
        annotations:
          argocd.argoproj.io/tracking-id: a:/Namespace:demo/demo
        labels:
          a: b
        name: demo
    phase: Sync
    wave: 0
- application: argocd/b
  objects:
  - object:
      apiVersion: v1
      kind: Namespace
      metadata:
        annotations:
          argocd.argoproj.io/tracking-id: b:/Namespace:demo/demo
        name: demo
    phase: Sync
    wave: 0
