kind: ConfigMap
metadata: {name: a}
