# The policies of Kyverno and Gatekeeper change these objects, but only if they come first.
apiVersion: v1
kind: Namespace
metadata: {name: tenant}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: app, namespace: tenant}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: app, namespace: tenant}
spec:
  selector: {matchLabels: {app: app}}
  template:
    metadata: {labels: {app: app}}
    spec: {containers: [{name: main, image: "example.com/app:1"}]}
