apiVersion: snapshot.storage.k8s.io/v1
kind: VolumeSnapshotClass
metadata: {name: my-snapshots}
driver: ebs.csi.aws.com
deletionPolicy: Retain
