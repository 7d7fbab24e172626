- application: /web
  objects:
  - object:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          argocd.argoproj.io/hook: PreDelete
          argocd.argoproj.io/tracking-id: web:/ConfigMap:demo/hook-demo
          helm.sh/hook: pre-install
        name: hook-demo
        namespace: demo
    phase: PreSync
    wave: 0
