apiVersion: v1
kind: Service
metadata:
  name: refloat-metrics
  namespace: refloat-system
  labels: {app.kubernetes.io/name: refloat, app.kubernetes.io/component: metrics}
spec:
  selector: {app.kubernetes.io/name: refloat, app.kubernetes.io/component: controller}
  ports:
    - {name: metrics, protocol: TCP, port: 8443, targetPort: metrics, appProtocol: https}
