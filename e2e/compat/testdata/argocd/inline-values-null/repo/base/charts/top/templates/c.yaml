apiVersion: v1
kind: ConfigMap
metadata: {name: {{ .Release.Name }}-{{ .Chart.Name }}-{{ .Release.Namespace }}}
data:
  values: {{ toJson .Values | quote }}
