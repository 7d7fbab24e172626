apiVersion: v1
kind: Namespace
metadata: {name: my-shop}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: my-disks}
provisioner: ebs.csi.aws.com
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: files, namespace: my-shop}
spec: {storageClassName: my-disks, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
