{{- $deployment := .Files.Get "manifests/deployment.yaml" | fromYaml }}
{{- $pod := $deployment.spec.template.spec }}
{{- $container := first $pod.containers }}
{{- $_ := set $deployment.spec "replicas" .Values.replicas }}

{{- $image := printf "%s:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion) }}
{{- with .Values.image.digest }}
{{- $image = printf "%s@%s" $image . }}
{{- end }}
{{- $_ = set $container "image" $image }}

{{- $args := $container.args }}
{{- range $arg := .Values.args }}
{{- range append $container.args "--namespace" }}
{{- if eq (splitList "=" . | first) (splitList "=" $arg | first) }}
{{- fail (printf "the controller flag %s cannot be set, because the manifests depend on it" $arg) }}
{{- end }}
{{- end }}
{{- end }}
{{- with .Values.watchNamespace }}
{{- $args = append $args (printf "--namespace=%s" .) }}
{{- end }}
{{- with .Values.retiredSourcesConfigMap }}
{{- $args = append $args "--retired-sources=/etc/refloat/retired/sources.tsv" }}
{{- $_ = set $container "volumeMounts" (append $container.volumeMounts (dict "name" "retired" "mountPath" "/etc/refloat/retired")) }}
{{- $_ = set $pod "volumes" (append $pod.volumes (dict "name" "retired" "configMap" (dict "name" .))) }}
{{- end }}
{{- with .Values.store }}
{{- if or .keySecret .url .claim }}
{{- if or (not .keySecret) (eq (empty .url) (empty .claim)) }}
{{- fail "set store.keySecret, and either store.url or store.claim" }}
{{- end }}
{{- $args = concat $args (list (printf "--store=%s" (.url | default "/var/lib/refloat")) "--store-key=/etc/refloat/store/key") }}
{{- $_ = set $container "volumeMounts" (append $container.volumeMounts (dict "name" "store-key" "mountPath" "/etc/refloat/store")) }}
{{- $_ = set $pod "volumes" (append $pod.volumes (dict "name" "store-key" "secret" (dict "secretName" .keySecret))) }}
{{- end }}
{{- with .claim }}
{{- $_ = set $container "volumeMounts" (append $container.volumeMounts (dict "name" "store" "mountPath" "/var/lib/refloat")) }}
{{- $_ = set $pod "volumes" (append $pod.volumes (dict "name" "store" "persistentVolumeClaim" (dict "claimName" .))) }}
{{- end }}
{{- end }}
{{- with .Values.kindsConfigMap }}
{{- $_ = set $container "env" (append $container.env (dict "name" "REFLOAT_KINDS" "value" "/etc/refloat/kinds")) }}
{{- $_ = set $container "volumeMounts" (append $container.volumeMounts (dict "name" "kinds" "mountPath" "/etc/refloat/kinds")) }}
{{- $_ = set $pod "volumes" (append $pod.volumes (dict "name" "kinds" "configMap" (dict "name" .))) }}
{{- end }}
{{- $_ = set $container "args" (concat $args (.Values.args | default list)) }}
{{- $_ = set $container "env" (concat $container.env (.Values.env | default list)) }}
{{- $_ = mergeOverwrite $container.resources (.Values.resources | default dict) }}

{{- range $field, $value := pick .Values "imagePullSecrets" "priorityClassName" "nodeSelector" "tolerations" "affinity" }}
{{- if $value }}
{{- $_ = set $pod $field $value }}
{{- end }}
{{- end }}
{{- with .Values.podAnnotations }}
{{- $_ = set $deployment.spec.template.metadata "annotations" . }}
{{- end }}
{{- range $volume := $pod.volumes }}
{{- if and (eq $volume.name "cache") $.Values.cacheClaim }}
{{- $_ = unset $volume "emptyDir" }}
{{- $_ = set $volume "persistentVolumeClaim" (dict "claimName" $.Values.cacheClaim) }}
{{- end }}
{{- end }}
{{ toYaml $deployment }}
