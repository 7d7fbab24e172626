apiVersion: apps/v1
kind: Deployment
metadata: {name: echo}
spec:
  selector: {matchLabels: {app: echo}}
  template:
    metadata: {labels: {app: echo}}
    spec: {containers: [{name: echo, image: "example.org/echo:38", env: [{name: HOST, value: "echo.${SECRET_DOMAIN}"}]}]}
