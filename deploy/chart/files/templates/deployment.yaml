{{- $deployment := include "refloat.part" (list . "deployment") | fromYaml }}
{{- $pod := $deployment.spec.template.spec }}
{{- $container := first $pod.containers }}

{{- $image := printf "%s:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion) }}
{{- with .Values.image.digest }}
{{- $image = printf "%s@%s" $image . }}
{{- end }}
{{- $_ := set $container "image" $image }}

{{- $args := $container.args }}
{{- range $arg := .Values.args }}
{{- range concat $container.args (list "--namespace" "--store" "--store-key" "--shard" "--shards") }}
{{- if eq (splitList "=" . | first) (splitList "=" $arg | first) }}
{{- fail (printf "the controller flag %s cannot be set, because the manifests depend on it" $arg) }}
{{- end }}
{{- end }}
{{- end }}
{{- with .Values.watchNamespace }}
{{- $args = append $args (printf "--namespace=%s" .) }}
{{- end }}
{{- with .Values.ui.url }}
{{- $args = append $args (printf "--ui-url=%s" .) }}
{{- end }}

{{- $store := .Values.store }}
{{- range $variable := $container.env }}
{{- if and (eq $variable.name "REFLOAT_STORE") $store.url }}
{{- $_ = set $variable "value" $store.url }}
{{- else if and (eq $variable.name "REFLOAT_STORE_KEY") $store.keySecret }}
{{- $_ = set $variable "value" "/etc/refloat/store/key" }}
{{- $_ = set $container "volumeMounts" (append $container.volumeMounts (dict "name" "store-key" "mountPath" "/etc/refloat/store")) }}
{{- $_ = set $pod "volumes" (append $pod.volumes (dict "name" "store-key" "secret" (dict "secretName" $store.keySecret))) }}
{{- end }}
{{- end }}
{{- $outside := and $store.url $store.keySecret }}
{{- range $volume := $pod.volumes }}
{{- if and (eq $volume.name "store") $outside }}
{{- $_ = set $pod "volumes" (without $pod.volumes $volume) }}
{{- else if and (eq $volume.name "store") $store.claim }}
{{- $_ = set $volume.persistentVolumeClaim "claimName" $store.claim }}
{{- end }}
{{- end }}
{{- if $outside }}
{{- $_ = set $container "volumeMounts" (without $container.volumeMounts (dict "name" "store" "mountPath" "/var/lib/refloat")) }}
{{- $_ = set $deployment.spec "replicas" 2 }}
{{- $_ = unset $deployment.spec "strategy" }}
{{- end }}
{{- if hasKey .Values "replicas" }}
{{- $_ = set $deployment.spec "replicas" .Values.replicas }}
{{- end }}
{{- if not (or $outside $store.claim) }}
{{- if gt (int $deployment.spec.replicas) 1 }}
{{- fail "only one replica can mount the volume of the store. For more, set store.url and store.keySecret, or set store.claim to a claim with ReadWriteMany" }}
{{- end }}
{{- $claim := include "refloat.part" (list . "store") | fromYaml }}
{{- with $store.storageClass }}
{{- $_ = set $claim.spec "storageClassName" . }}
{{- end }}
{{- $_ = set $claim.spec.resources.requests "storage" $store.size }}
{{ toYaml $claim }}
---
{{- end }}

{{- with .Values.kindsConfigMap }}
{{- $_ = set $container "env" (append $container.env (dict "name" "REFLOAT_KINDS" "value" "/etc/refloat/kinds")) }}
{{- $_ = set $container "volumeMounts" (append $container.volumeMounts (dict "name" "kinds" "mountPath" "/etc/refloat/kinds")) }}
{{- $_ = set $pod "volumes" (append $pod.volumes (dict "name" "kinds" "configMap" (dict "name" .))) }}
{{- end }}
{{- $_ = set $container "args" (concat $args (.Values.args | default list)) }}
{{- $_ = set $container "env" (concat $container.env (.Values.env | default list)) }}
{{- $_ = mergeOverwrite $container.resources (.Values.resources | default dict) }}

{{- range $field, $value := pick .Values "imagePullSecrets" "priorityClassName" "nodeSelector" "tolerations" "affinity" "topologySpreadConstraints" }}
{{- if $value }}
{{- $_ = set $pod $field $value }}
{{- end }}
{{- end }}
{{- if or .Values.openshift (.Capabilities.APIVersions.Has "security.openshift.io/v1") }}
{{- $_ = unset $pod.securityContext "fsGroup" }}
{{- end }}
{{- range $field, $value := .Values.podSecurityContext }}
{{- $_ = set $pod.securityContext $field $value }}
{{- end }}
{{- range $label, $value := .Values.podLabels }}
{{- if hasKey $deployment.spec.selector.matchLabels $label }}
{{- fail (printf "the pod label %s cannot be set, because the selectors depend on it" $label) }}
{{- end }}
{{- $_ = set $deployment.spec.template.metadata.labels $label $value }}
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
{{- $_ = set $pod "volumes" (concat $pod.volumes (.Values.volumes | default list)) }}
{{- $_ = set $container "volumeMounts" (concat $container.volumeMounts (.Values.volumeMounts | default list)) }}

{{- with int .Values.shards }}
{{- if not (or $outside (and $store.claim $store.keySecret)) }}
{{- fail "all shards need the same store. Set store.keySecret, and store.url or a store.claim with ReadWriteMany" }}
{{- end }}
{{- range $n := until . }}
{{- $shard := deepCopy $deployment }}
{{- $_ = set $shard.metadata "name" (printf "refloat-shard-%d" $n) }}
{{- range $volume := $shard.spec.template.spec.volumes }}
{{- if and (eq $volume.name "cache") $.Values.cacheClaim }}
{{- $_ = set (unset $volume "persistentVolumeClaim") "emptyDir" (dict "sizeLimit" "10Gi") }}
{{- end }}
{{- end }}
{{- $labels := list $shard.metadata.labels $shard.spec.selector.matchLabels $shard.spec.template.metadata.labels }}
{{- if not $.Values.topologySpreadConstraints }}
{{- $labels = append $labels (first $shard.spec.template.spec.topologySpreadConstraints).labelSelector.matchLabels }}
{{- end }}
{{- range $labels }}
{{- $_ = mergeOverwrite . (dict "app.kubernetes.io/component" "shard" "refloat.dev/shard" (toString $n)) }}
{{- end }}
{{- $_ = set (first $shard.spec.template.spec.containers) "args" (append $container.args (printf "--shard=%d" $n)) }}
{{ toYaml $shard }}
---
{{- end }}
{{- $_ = set $container "args" (append $container.args (printf "--shards=%d" .)) }}
{{- end }}

{{- /* After the shards, which do not serve the page. */}}
{{- if .Values.ui.enabled }}
{{- range .Values.args }}
{{- if has (splitList "=" . | first) (list "--ui-addr" "--ui-cert-dir") }}
{{- fail (printf "the controller flag %s cannot be set together with ui.enabled. Remove it from args" .) }}
{{- end }}
{{- end }}
{{- $_ = set $container "args" (append $container.args "--ui-addr=:8444") }}
{{- $_ = set $container "ports" (append $container.ports (dict "name" "ui" "containerPort" 8444)) }}
{{- with .Values.ui.certSecret }}
{{- $_ = set $container "args" (append $container.args "--ui-cert-dir=/etc/refloat/ui") }}
{{- $_ = set $container "volumeMounts" (append $container.volumeMounts (dict "name" "ui" "mountPath" "/etc/refloat/ui")) }}
{{- $_ = set $pod "volumes" (append $pod.volumes (dict "name" "ui" "secret" (dict "secretName" .))) }}
{{- end }}
{{- end }}
{{ toYaml $deployment }}
