# Changes shop.yaml.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: my-disks}
reclaimPolicy: Retain
