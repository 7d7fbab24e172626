apiVersion: volsync.backube/v1alpha1
kind: ReplicationSource
metadata: {name: files, namespace: my-shop}
spec:
  sourcePVC: files
  trigger: {schedule: 0 * * * *}
  restic: {repository: restic-files, copyMethod: Direct, cacheStorageClassName: fast, moverSecurityContext: {runAsUser: 1000}}
