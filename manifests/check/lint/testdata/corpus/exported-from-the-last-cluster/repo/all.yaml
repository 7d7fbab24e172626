apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: keep, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
provisioner: ebs.csi.aws.com
reclaimPolicy: Retain
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: exported}
spec:
  storageClassName: keep
  accessModes: [ReadWriteOnce]
  capacity: {storage: 1Gi}
  csi: {driver: ebs.csi.aws.com, volumeHandle: vol-1}
  claimRef: {namespace: default, name: reserved, uid: 11111111-2222-3333-4444-555555555555}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: reserved, namespace: default}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: retained, namespace: default}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: cache, namespace: default, annotations: {refloat.dev/disposable: a cache}}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: bound, namespace: default}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeName: pvc-11111111-2222-3333-4444-555555555555}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: uploader, namespace: default, annotations: {eks.amazonaws.com/role-arn: uploader}}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: owned
  namespace: default
  ownerReferences: [{apiVersion: v1, kind: ServiceAccount, name: uploader, uid: 11111111-2222-3333-4444-555555555555}]
---
apiVersion: v1
kind: Secret
metadata: {name: settings, namespace: default}
stringData: {issuer: "https://oidc.eks.eu-west-1.amazonaws.com/id/0123456789ABCDEF0123456789ABCDEF?canary-7f"}
---
# It shares the finding of the first Secret.
apiVersion: v1
kind: Secret
metadata: {name: settings-2, namespace: default}
stringData: {issuer: "https://oidc.eks.eu-west-1.amazonaws.com/id/0123456789ABCDEF0123456789ABCDEF"}
