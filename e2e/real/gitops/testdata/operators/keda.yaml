apiVersion: v1
kind: ServiceAccount
metadata: {name: keda, namespace: operators}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: keda, namespace: operators}
spec:
  selector: {matchLabels: {app: keda}}
  template:
    metadata: {labels: {app: keda}}
    spec:
      serviceAccountName: keda
      containers:
        - name: keda
          image: ghcr.io/kedacore/keda:2.21.0
          args: [--metrics-bind-address=0, --health-probe-bind-address=0]
          env: [{name: WATCH_NAMESPACE, value: ""}, {name: POD_NAMESPACE, value: operators}]
---
# KEDA scales it to zero, because its minute comes only in leap years.
apiVersion: apps/v1
kind: Deployment
metadata: {name: worker, namespace: sites}
spec:
  replicas: 1
  selector: {matchLabels: {app: worker}}
  template:
    metadata: {labels: {app: worker}}
    spec: {containers: [{name: main, image: "example.com/worker:1"}]}
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata: {name: worker, namespace: sites}
spec:
  scaleTargetRef: {name: worker}
  cooldownPeriod: 0
  triggers: [{type: cron, metadata: {timezone: Etc/UTC, start: 0 3 29 2 *, end: 1 3 29 2 *, desiredReplicas: "2"}}]
