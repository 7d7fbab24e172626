resources: [argocd, root.yaml]
