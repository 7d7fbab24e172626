apiVersion: v1
kind: Namespace
metadata: {name: from-the-kustomization}
