apiVersion: e.com/v1
kind: T
metadata: {name: t}
spec: {a: yes, b: 0755, c: 2020-01-01, d: 1e3, e: 1.0, f: ~}
