# Without a health check for Applications, the sync waves of root would not wait for each other.
namespace: argocd
resources: [install.yaml, root.yaml]
patches:
  - patch: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: argocd-cm}
      data:
        resource.customizations.health.argoproj.io_Application: |
          if obj.status == nil or obj.status.health == nil then
            return {status = "Progressing"}
          end
          return {status = obj.status.health.status}
