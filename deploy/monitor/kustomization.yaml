# Optional: lets the Prometheus Operator scrape the controller. kubectl apply -k deploy/monitor/
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [monitor.yaml]
