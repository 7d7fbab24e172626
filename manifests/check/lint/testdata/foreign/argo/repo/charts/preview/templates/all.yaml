apiVersion: v1
kind: ConfigMap
metadata: {name: "{{ .Values.name }}", labels: {env: "{{ .Values.env }}"}}
data: {release: "{{ .Release.Name }}"}
