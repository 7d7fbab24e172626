apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    argocd.argoproj.io/hook: PreDelete
    helm.sh/hook: pre-install
  name: hook-{{ .Release.Namespace }}
