{{/* The name of all objects. */}}
{{- define "canary.name" -}}
{{- printf "%s-canary" .Release.Name | trunc 63 | trimSuffix "-" -}}
{{- end }}
{{- define "canary.labels" -}}
app.kubernetes.io/name: {{ include "canary.name" . }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}
