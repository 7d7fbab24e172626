namespace: argocd
resources: [install.yaml, root.yaml]
