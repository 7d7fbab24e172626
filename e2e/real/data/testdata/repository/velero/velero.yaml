# The tests add the CRDs in crds. The image has the AWS plugin, so no init container copies it.
apiVersion: v1
kind: Namespace
metadata: {name: velero}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: velero, namespace: velero}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: velero}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
subjects: [{kind: ServiceAccount, name: velero, namespace: velero}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: velero, namespace: velero, labels: {component: velero}}
spec:
  selector: {matchLabels: {deploy: velero}}
  template:
    metadata: {labels: {component: velero, deploy: velero}}
    spec:
      serviceAccountName: velero
      containers:
        - name: velero
          image: example.com/velero:1
          command: [/velero]
          args: [server, --uploader-type=kopia]
          env:
            - {name: VELERO_NAMESPACE, value: velero}
            - {name: VELERO_SCRATCH_DIR, value: /scratch}
            - {name: AWS_SHARED_CREDENTIALS_FILE, value: /credentials/cloud}
          volumeMounts: [{name: scratch, mountPath: /scratch}, {name: cloud-credentials, mountPath: /credentials}]
      volumes: [{name: scratch, emptyDir: {}}, {name: cloud-credentials, secret: {secretName: cloud-credentials}}]
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: node-agent, namespace: velero, labels: {component: velero}}
spec:
  selector: {matchLabels: {name: node-agent}}
  template:
    metadata: {labels: {component: velero, name: node-agent, role: node-agent}}
    spec:
      serviceAccountName: velero
      securityContext: {runAsUser: 0}
      containers:
        - name: node-agent
          image: example.com/velero:1
          command: [/velero]
          args: [node-agent, server]
          env:
            - {name: NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
            - {name: VELERO_NAMESPACE, value: velero}
            - {name: VELERO_SCRATCH_DIR, value: /scratch}
            - {name: AWS_SHARED_CREDENTIALS_FILE, value: /credentials/cloud}
          volumeMounts:
            - {name: host-pods, mountPath: /host_pods, mountPropagation: HostToContainer}
            - {name: scratch, mountPath: /scratch}
            - {name: cloud-credentials, mountPath: /credentials}
      volumes:
        - {name: host-pods, hostPath: {path: /var/lib/kubelet/pods}}
        - {name: scratch, emptyDir: {}}
        - {name: cloud-credentials, secret: {secretName: cloud-credentials}}
---
apiVersion: velero.io/v1
kind: BackupStorageLocation
metadata: {name: default, namespace: velero}
spec:
  default: true
  provider: aws
  objectStorage: {bucket: backups, prefix: velero}
  config: {region: us-east-1, s3ForcePathStyle: "true", s3Url: "@S3@", checksumAlgorithm: ""}
---
# It runs only on February 29.
apiVersion: velero.io/v1
kind: Schedule
metadata: {name: nightly, namespace: velero}
spec:
  schedule: 0 3 29 2 *
  template: {includedNamespaces: [shop, blog], defaultVolumesToFsBackup: true}
