apiVersion: v1
kind: ConfigMap
metadata: {name: a, labels: {a: null}, annotations: null}
