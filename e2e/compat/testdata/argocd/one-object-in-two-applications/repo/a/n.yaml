{apiVersion: v1, kind: Namespace, metadata: {name: demo, labels: {a: b}}}
