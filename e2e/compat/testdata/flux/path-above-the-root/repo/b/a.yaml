apiVersion: v1
kind: ConfigMap
metadata:
  name: b
  namespace: x
data: {a: b}
