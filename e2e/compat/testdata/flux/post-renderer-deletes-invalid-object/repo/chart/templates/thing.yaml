apiVersion: example.com/v1
kind: Thing
metadata: {name: a, annotations: {v: a.b.c }}
spec:
  80: x
