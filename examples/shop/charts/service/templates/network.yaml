apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
spec:
  selector:
    app: {{ .Release.Name }}
  ports: [{port: 80, targetPort: http}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .Release.Name }}
spec:
  podSelector:
    matchLabels:
      app: {{ .Release.Name }}
  ingress:
    - ports: [{port: http}]
      from: {{- toYaml .Values.clients | nindent 8 }}
---
apiVersion: monitoring.example.com/v1
kind: HealthCheck
metadata:
  name: {{ .Release.Name }}
spec:
  url: http://{{ .Release.Name }}.{{ .Release.Namespace }}/healthz
