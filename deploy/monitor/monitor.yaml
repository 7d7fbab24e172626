# Prometheus cannot verify the self-signed certificate, so it must not send its own token. This account
# can only read metrics.
apiVersion: v1
kind: ServiceAccount
metadata: {name: refloat-metrics, namespace: refloat-system}
automountServiceAccountToken: false
---
# Kubernetes writes the token.
apiVersion: v1
kind: Secret
metadata:
  name: refloat-metrics-token
  namespace: refloat-system
  annotations: {kubernetes.io/service-account.name: refloat-metrics}
type: kubernetes.io/service-account-token
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: refloat-metrics}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: refloat-metrics-reader}
subjects:
  - {kind: ServiceAccount, name: refloat-metrics, namespace: refloat-system}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata: {name: refloat, namespace: refloat-system}
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: refloat, app.kubernetes.io/component: metrics}
  endpoints:
    - port: metrics
      scheme: https
      # The label namespace of a metric is that of a plan, not that of the controller.
      honorLabels: true
      tlsConfig: {insecureSkipVerify: true}
      authorization:
        credentials: {name: refloat-metrics-token, key: token}
