apiVersion: v1
kind: ConfigMap
metadata: {name: a, namespace: default, annotations: {config.kubernetes.io/depends-on: /namespaces/default/ConfigMap/gone}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: b, namespace: default, annotations: {config.kubernetes.io/depends-on: nonsense}}
