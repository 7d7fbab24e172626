apiVersion: apps/v1
kind: Deployment
metadata: {name: archive}
spec:
  selector: {matchLabels: {app: archive}}
  template:
    metadata: {labels: {app: archive}}
    spec: {containers: [{name: archive, image: "ghcr.io/example/archive:1.0.0"}]}
