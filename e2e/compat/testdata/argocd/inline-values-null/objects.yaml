- application: /web
  objects:
  - object:
      apiVersion: v1
      data:
        values: '{"m":{},"sub":{"global":{}}}'
      kind: ConfigMap
      metadata:
        annotations:
          argocd.argoproj.io/tracking-id: web:/ConfigMap:demo/release-name-top-chart
        name: release-name-top-chart
        namespace: demo
    phase: Sync
    wave: 0
