apiVersion: v1
kind: ConfigMap
metadata: {name: {{ .Release.Name }}-{{ .Chart.Name }}-{{ .Release.Namespace }}}
data:
  kinds: "{{ range list "apps/v1" "apps/v1/Deployment" "policy/v1beta1" "example.com/v1" }}{{ $.Capabilities.APIVersions.Has . }} {{ end }}"
