apiVersion: example.com/v1
kind: Thing
metadata: {name: &name a, annotations: {v: 1.30 }}
spec:
  a: 1:20
