apiVersion: v1
kind: Secret
metadata: {name: s}
stringData: {a: old, b: old}
