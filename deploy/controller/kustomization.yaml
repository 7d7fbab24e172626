apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [budget.yaml, deployment.yaml, network.yaml, service.yaml, store.yaml]
