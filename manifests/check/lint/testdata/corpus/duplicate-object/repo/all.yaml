apiVersion: v1
kind: ConfigMap
metadata: {name: a, namespace: default}
data: {x: one}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: a, namespace: default}
data: {x: two}
