# The test copies vendor from the modules of the controllers.
namespace: flux-system
resources:
  - ../../vendor/source-controller/crd
  - ../../vendor/source-controller/manager
  - ../../vendor/kustomize-controller/crd
  - ../../vendor/kustomize-controller/manager
  - ../../vendor/helm-controller/crd
  - ../../vendor/helm-controller/manager
  - accounts.yaml
  - sync.yaml
replacements:
  - source: {kind: ServiceAccount, name: source-controller}
    targets: [{select: {kind: Deployment, name: source-controller}, fieldPaths: [spec.template.spec.serviceAccountName], options: {create: true}}]
  - source: {kind: ServiceAccount, name: kustomize-controller}
    targets: [{select: {kind: Deployment, name: kustomize-controller}, fieldPaths: [spec.template.spec.serviceAccountName], options: {create: true}}]
  - source: {kind: ServiceAccount, name: helm-controller}
    targets: [{select: {kind: Deployment, name: helm-controller}, fieldPaths: [spec.template.spec.serviceAccountName], options: {create: true}}]
