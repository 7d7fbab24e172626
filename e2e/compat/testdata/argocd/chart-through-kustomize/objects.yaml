- application: argocd/web
  objects:
  - object:
      apiVersion: e.com/v1
      kind: T
      metadata:
        annotations:
          argocd.argoproj.io/tracking-id: web:e.com/T:demo/t
        name: t
        namespace: demo
      spec:
        a: 'yes'
        b: 493
        c: '2020-01-01T00:00:00Z'
        d: 1000
        e: 1
        f: null
    phase: Sync
    wave: 0
