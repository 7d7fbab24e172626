apiVersion: example.com/v1
kind: Thing
metadata: {name: a, annotations: {v: "007" }}
spec:
  a: off
