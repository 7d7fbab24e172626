apiVersion: v1
kind: Service
metadata:
  name: refloat-metrics
  namespace: refloat-system
  labels: {app.kubernetes.io/name: refloat, app.kubernetes.io/component: metrics}
spec:
  # The controller and its shards. Other pods have no port with this name.
  selector: {app.kubernetes.io/name: refloat}
  ports:
    - {name: metrics, protocol: TCP, port: 8443, targetPort: metrics, appProtocol: https}
