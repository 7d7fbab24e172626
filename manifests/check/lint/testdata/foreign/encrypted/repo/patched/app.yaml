apiVersion: apps/v1
kind: Deployment
metadata: {name: patched, namespace: default}
spec:
  selector: {matchLabels: {a: a}}
  template: {metadata: {labels: {a: a}}, spec: {containers: [{name: a, image: "example.org/a:1", envFrom: [{secretRef: {name: nowhere}}]}]}}
