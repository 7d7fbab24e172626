apiVersion: v1
kind: ConfigMap
metadata: {name: a, namespace: default, annotations: {argocd.argoproj.io/sync-wave: "0", config.kubernetes.io/depends-on: /namespaces/default/ConfigMap/b}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: b, namespace: default, annotations: {argocd.argoproj.io/sync-wave: "1"}}
