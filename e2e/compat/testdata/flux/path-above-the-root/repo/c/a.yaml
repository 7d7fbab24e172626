apiVersion: v1
kind: ConfigMap
metadata:
  name: c
  namespace: x
data: {a: b}
