{{- if and (ne .Release.Namespace "refloat-system") (has .Release.Namespace (list "default" .Values.watchNamespace)) }}
{{- fail "the controller needs a namespace of its own, because any user who can create pods there could act as it. Use --namespace refloat-system --create-namespace" }}
{{- end }}
{{- $parts := dict "api" true "everywhere" (not .Values.watchNamespace) "any-provider" .Values.anyProvider }}
{{- $parts = merge $parts (dict "gitops" .Values.gitops "changed-by" .Values.changedBy) }}
{{- $parts = merge $parts (dict "network" .Values.networkPolicy.enabled "budget" .Values.podDisruptionBudget.enabled) }}
{{- range $part, $wanted := $parts }}
{{- if $wanted }}
---
{{ include "refloat.part" (list $ $part) }}
{{- end }}
{{- end }}

{{- /* Values change some objects of these parts. */}}
{{- range $part, $wanted := dict "controller" true "one-namespace" .Values.watchNamespace "monitor" .Values.serviceMonitor.enabled "shards" (int .Values.shards) }}
{{- if $wanted }}
{{- range include "refloat.part" (list $ $part) | splitList "\n---\n" }}
{{- $object := fromYaml . }}
{{- if eq $part "one-namespace" }}
{{- $_ := set $object.metadata "namespace" $.Values.watchNamespace }}
{{- else if and (eq $part "shards") (eq $object.kind "ClusterRoleBinding") $.Values.watchNamespace }}
{{- $_ := mergeOverwrite $object (dict "kind" "RoleBinding" "metadata" (dict "namespace" $.Values.watchNamespace)) }}
{{- else if and (eq $object.kind "ServiceAccount") (eq $object.metadata.name "refloat-controller") $.Values.serviceAccount.annotations }}
{{- $_ := set $object.metadata "annotations" $.Values.serviceAccount.annotations }}
{{- else if and (eq $object.kind "ServiceMonitor") $.Values.serviceMonitor.labels }}
{{- $_ := set $object.metadata "labels" $.Values.serviceMonitor.labels }}
{{- end }}
---
{{ toYaml $object }}
{{- end }}
{{- end }}
{{- end }}
