# A log shipper on each node, and a prober that reads the HealthChecks.
apiVersion: v1
kind: Namespace
metadata: {name: monitoring}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: log-shipper, namespace: monitoring}
data: {TARGET: "https://logs.example.com"}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: log-shipper, namespace: monitoring}
spec:
  selector: {matchLabels: {app: log-shipper}}
  template:
    metadata: {labels: {app: log-shipper}}
    spec:
      priorityClassName: platform
      containers:
        - name: shipper
          image: registry.example.com/platform/log-shipper:2.0.0
          envFrom: [{configMapRef: {name: log-shipper}}]
          volumeMounts: [{name: logs, mountPath: /var/log, readOnly: true}]
      volumes: [{name: logs, hostPath: {path: /var/log}}]
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: prober, namespace: monitoring}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: prober}
rules:
  - {apiGroups: [monitoring.example.com], resources: [healthchecks], verbs: [list, watch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: prober}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: prober}
subjects: [{kind: ServiceAccount, name: prober, namespace: monitoring}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: prober, namespace: monitoring}
spec:
  selector: {matchLabels: {app: prober}}
  template:
    metadata: {labels: {app: prober}}
    spec:
      serviceAccountName: prober
      containers:
        - name: prober
          image: registry.example.com/platform/prober:0.9.4
          ports: [{name: metrics, containerPort: 9090}]
---
apiVersion: v1
kind: Service
metadata: {name: prober, namespace: monitoring}
spec:
  selector: {app: prober}
  ports: [{port: 9090, targetPort: metrics}]
