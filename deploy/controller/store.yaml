# The recovery points and their key. Without them, a cluster that is down comes back only while Git and the
# chart servers work, so no tool may delete this claim with the controller.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: refloat-store
  namespace: refloat-system
  labels: {app.kubernetes.io/name: refloat, app.kubernetes.io/component: controller}
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: 10Gi}
