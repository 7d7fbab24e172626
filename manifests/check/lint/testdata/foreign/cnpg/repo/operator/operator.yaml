---
apiVersion: v1
kind: Namespace
metadata:
  name: cnpg-system
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: clusters.postgresql.cnpg.io
spec:
  group: postgresql.cnpg.io
  scope: Namespaced
  names: {kind: Cluster, listKind: ClusterList, plural: clusters, singular: cluster}
  versions:
    - name: v1
      served: true
      storage: true
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
      subresources: {status: {}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: backups.postgresql.cnpg.io
spec:
  group: postgresql.cnpg.io
  scope: Namespaced
  names: {kind: Backup, listKind: BackupList, plural: backups, singular: backup}
  versions:
    - name: v1
      served: true
      storage: true
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
      subresources: {status: {}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: scheduledbackups.postgresql.cnpg.io
spec:
  group: postgresql.cnpg.io
  scope: Namespaced
  names: {kind: ScheduledBackup, listKind: ScheduledBackupList, plural: scheduledbackups, singular: scheduledbackup}
  versions:
    - name: v1
      served: true
      storage: true
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
      subresources: {status: {}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: poolers.postgresql.cnpg.io
spec:
  group: postgresql.cnpg.io
  scope: Namespaced
  names: {kind: Pooler, listKind: PoolerList, plural: poolers, singular: pooler}
  versions:
    - name: v1
      served: true
      storage: true
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
      subresources: {status: {}}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: cnpg-manager, namespace: cnpg-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: cnpg-manager}
rules:
  - {apiGroups: [postgresql.cnpg.io], resources: ["*"], verbs: ["*"]}
  - {apiGroups: [""], resources: [secrets, configmaps, pods, services, persistentvolumeclaims], verbs: ["*"]}
  - {apiGroups: [admissionregistration.k8s.io], resources: [mutatingwebhookconfigurations, validatingwebhookconfigurations], verbs: [get, patch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: cnpg-manager-rolebinding}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cnpg-manager}
subjects: [{kind: ServiceAccount, name: cnpg-manager, namespace: cnpg-system}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: cnpg-default-monitoring, namespace: cnpg-system, labels: {cnpg.io/reload: ""}}
data: {queries: "backends: {query: 'SELECT 1'}"}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: cnpg-controller-manager
  namespace: cnpg-system
  labels: {app.kubernetes.io/name: cnpg-controller-manager}
spec:
  replicas: 1
  selector: {matchLabels: {app.kubernetes.io/name: cnpg-controller-manager}}
  template:
    metadata:
      labels: {app.kubernetes.io/name: cnpg-controller-manager}
    spec:
      serviceAccountName: cnpg-manager
      containers:
        - name: cnpg-controller-manager
          image: ghcr.io/cloudnative-pg/cloudnative-pg:1.27.0
          args: [controller, --leader-elect, --config-map-name=cnpg-controller-manager-config, --secret-name=cnpg-controller-manager-config, --webhook-port=9443]
          ports: [{name: webhook-server, containerPort: 9443}]
---
apiVersion: v1
kind: Service
metadata: {name: cnpg-webhook-service, namespace: cnpg-system}
spec:
  selector: {app.kubernetes.io/name: cnpg-controller-manager}
  ports: [{name: https, port: 443, targetPort: 9443}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: cnpg-mutating-webhook-configuration}
webhooks:
  - name: mucluster.cnpg.io
    admissionReviewVersions: [v1]
    failurePolicy: Fail
    sideEffects: None
    clientConfig: {service: {name: cnpg-webhook-service, namespace: cnpg-system, path: /mutate-postgresql-cnpg-io-v1-cluster}}
    rules: [{apiGroups: [postgresql.cnpg.io], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [clusters]}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: cnpg-validating-webhook-configuration}
webhooks:
  - name: vacluster.cnpg.io
    admissionReviewVersions: [v1]
    failurePolicy: Fail
    sideEffects: None
    clientConfig: {service: {name: cnpg-webhook-service, namespace: cnpg-system, path: /validate-postgresql-cnpg-io-v1-cluster}}
    rules: [{apiGroups: [postgresql.cnpg.io], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [clusters]}]
