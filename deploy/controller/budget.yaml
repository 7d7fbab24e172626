# With minAvailable, a single replica would block the drain of its node.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: refloat-controller, namespace: refloat-system}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app.kubernetes.io/name: refloat, app.kubernetes.io/component: controller}
