- apiVersion: argoproj.io/v1alpha1
  kind: Application
  metadata:
    annotations:
      all: '{"debug":false,"env":"dev","image":{"tag":"nightly"}}'
    finalizers:
    - resources-finalizer.argocd.argoproj.io
    name: dev
    namespace: argocd
  spec:
    destination:
      name: far
    project: default
- apiVersion: argoproj.io/v1alpha1
  kind: Application
  metadata:
    annotations:
      all: '{"debug":true,"env":"prod","image":{"tag":"nightly"}}'
    finalizers:
    - resources-finalizer.argocd.argoproj.io
    name: prod
    namespace: argocd
  spec:
    destination:
      name: far
    project: default
