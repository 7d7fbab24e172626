apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "canary.name" . }}
  labels: {{- include "canary.labels" . | nindent 4 }}
  {{- with .Values.annotations }}
  annotations: {{- tpl (toYaml .) $ | nindent 4 }}
  {{- end }}
spec:
  replicas: {{ .Values.replicas }}
  selector: {matchLabels: {app.kubernetes.io/name: {{ include "canary.name" . }}}}
  template:
    metadata:
      labels: {{- include "canary.labels" . | nindent 8 }}
    spec:
      containers: [{name: canary, image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion | default "latest" }}"}]
