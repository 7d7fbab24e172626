{{- if ne .Release.Namespace "refloat-system" }}
{{- fail "Refloat runs in the namespace refloat-system. Use --namespace refloat-system --create-namespace" }}
{{- end }}

{{- $parts := dict "api" true "controller" true "everywhere" (not .Values.watchNamespace) }}
{{- $parts = merge $parts (dict "any-provider" .Values.anyProvider "gitops" .Values.gitops "changed-by" .Values.changedBy) }}
{{- range $part, $wanted := $parts }}
{{- if $wanted }}
---
{{ $.Files.Get (printf "manifests/%s.yaml" $part) }}
{{- end }}
{{- end }}

{{- with $namespace := .Values.watchNamespace }}
{{- range $.Files.Get "manifests/one-namespace.yaml" | splitList "\n---\n" }}
{{- $binding := fromYaml . }}
{{- $_ := set $binding.metadata "namespace" $namespace }}
---
{{ toYaml $binding }}
{{- end }}
{{- end }}
