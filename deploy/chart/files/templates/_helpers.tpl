{{- /* refloat.part takes the root and the name of a part, and returns its manifests for the namespace of the release. */}}
{{- define "refloat.part" }}
{{- $root := first . }}
{{- $namespace := $root.Release.Namespace }}
{{- $text := $root.Files.Get (printf "manifests/%s.yaml" (last .)) | replace "refloat-system" $namespace }}
{{- /* Without quotes, a namespace such as 123 or no would not be a string. */}}
{{- replace (printf " namespace: %s\n" $namespace) (printf " namespace: %q\n" $namespace) $text }}
{{- end }}
