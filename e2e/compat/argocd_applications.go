package compat

import (
	"fmt"
	"math/rand/v2"
)

// argoTemplate shows what the templates of a chart see.
const argoTemplate = `apiVersion: v1
kind: ConfigMap
metadata: {name: {{ .Release.Name }}-{{ .Chart.Name }}-{{ .Release.Namespace }}}
data:
  values: {{ toJson .Values | quote }}
  printed: {{ print .Values.a " " (kindOf .Values.b) | quote }}
  version: {{ .Capabilities.KubeVersion.Version }}
  kinds: "{{ range list "apps/v1" "apps/v1/Deployment" "policy/v1beta1" "example.com/v1" }}{{ $.Capabilities.APIVersions.Has . }} {{ end }}"
`

//nolint:lll // YAML in a raw string
const argoWorkloads = `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  selector: {matchLabels: {app: db}}
  template: {metadata: {labels: {app: db}}, spec: {containers: [{name: a, image: "web:1"}, {name: b, image: "example.com:5000/db"}]}}
  volumeClaimTemplates: [{metadata: {name: data}}]
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: job}
spec: {schedule: "@daily", jobTemplate: {spec: {template: {spec: {containers: [{name: a, image: api}], volumes: [{name: v, image: {reference: "web:1"}}]}}}}}
`

// randomApplication returns an Application with options for Helm or kustomize.
func randomApplication(r *rand.Rand) Files {
	d := &argoDice{Rand: r}
	files, source := Files{}, argoMap{"repoURL": argoURL, "path": "app"}
	tool, options := "helm", d.helmOptions
	if r.IntN(2) == 0 {
		d.chart(files, "repo/app/")
	} else {
		tool, options = "kustomize", d.kustomizeOptions
		d.kustomizations(files)
	}
	if source[tool] = options(); r.IntN(5) == 0 {
		files["repo/app/.argocd-source.yaml"] = argoYAML(argoMap{tool: options()})
	}
	files["repo/state/app.yaml"] = argoYAML(argoObject("argoproj.io/v1alpha1", "Application", "web", "spec", argoMap{
		"project": "default", "source": source, "destination": argoMap{"name": "in-cluster", "namespace": "demo"},
	}), argoObject("v1", "ConfigMap", "argocd-cm", "data", d.some(argoMap{"kustomize.buildOptions": "--enable-helm"}, 8, argoMap{
		"application.resourceTrackingMethod": d.one("label", "annotation+label"), "installationID": "one",
		"resource.selectors": "[{kinds: [CronJob], selector: team}]", "resource.inclusions": "[{kinds: [Pod], clusters: [other]}]",
	})))
	return files
}

func (d *argoDice) chartValues() argoMap {
	return d.some(d.values(), 3, argoMap{"sub": d.values(), "global": d.values()})
}

func (d *argoDice) chart(files Files, dir string) {
	files[dir+"Chart.yaml"] = fmt.Sprint(
		"apiVersion: v2\nname: top\nversion: 1.0.0\n",
		d.one("", "dependencies: [{name: sub, version: 1.0.0}]\n"),
	)
	files[dir+"charts/sub/Chart.yaml"] = "apiVersion: v2\nname: sub\nversion: 1.0.0\n"
	files[dir+"charts/sub/values.yaml"] = argoYAML(d.values())
	files[dir+"templates/c.yaml"], files[dir+"charts/sub/templates/c.yaml"] = argoTemplate, argoTemplate
	for _, name := range []string{"values", "v/a", "v/b/c", "v/z"} {
		files[dir+name+".yaml"] = argoYAML(d.chartValues())
	}
	files[dir+"templates/hook.yaml"] = argoYAML(argoMap{"apiVersion": "v1", "kind": "ConfigMap", "metadata": argoMap{
		"name": "hook-{{ .Release.Namespace }}", "annotations": d.some(argoMap{}, 2, argoMap{
			"helm.sh/hook": d.one(
				"pre-install",
				"post-upgrade, test",
				"test",
				"crd-install",
				"",
				"Pre-Install",
				"pre-install,other",
				"pre-delete",
			),
			"helm.sh/hook-weight": d.one("-2", " 3"), "argocd.argoproj.io/hook": d.one("PostSync", "Skip", "Sync,Skip", "", "PreDelete"),
		}),
	}})
}

func (d *argoDice) helmOptions() argoMap {
	parameter := func(name any) any {
		value := d.one("12345678", "007", "true", "null", "", "a,b", "{1,x}", "$ARGOCD_APP_NAME", "1.10")
		return d.some(argoMap{"name": name, "value": value}, 3, argoMap{"forceString": true})
	}
	return d.some(argoMap{}, 3, argoMap{
		"valueFiles": d.few("v/a.yaml", "./v/z.yaml", "v/*.yaml", "v/**/*.yaml", "/app/v/a.yaml", "values.yaml"),
		"values":     argoYAML(d.chartValues()), "valuesObject": d.chartValues(),
		"parameters":  []any{parameter("a"), parameter(d.one("a", "b", "m.a", "sub.b", "l[1]", `x\.y`))},
		"releaseName": "rel", "namespace": "other", "skipTests": true, "apiVersions": []any{"example.com/v1"},
		"kubeVersion": d.one("1.30", "v1.31.2-vendor.1"), "fileParameters": []any{argoMap{"name": "f", "path": "v/a.yaml"}},
	})
}

func (d *argoDice) kustomizations(files Files) {
	for _, level := range [][2]string{{"app", "../base"}, {"base", "all.yaml"}} {
		label := d.some(argoMap{"pairs": argoMap{fmt.Sprint(d.one("team", "tier")): "git"}}, 3,
			argoMap{"includeTemplates": true, "includeSelectors": true, "includeVolumeClaimTemplates": true})
		k := d.some(argoMap{"resources": []any{level[1]}}, 3, argoMap{
			"namespace":    level[0],
			"labels":       []any{label},
			"commonLabels": argoMap{"tier": "common"},
			"replicas":     []any{argoMap{"name": "db", "count": 2}},
			"images": d.few(
				argoMap{"name": "web", "newName": "api"},
				argoMap{"name": "api", "newTag": "3"},
				argoMap{"name": "web", "newTag": "4"},
			),
		})
		if level[0] == "base" && d.IntN(4) == 0 {
			d.chart(files, "repo/base/charts/top/")
			k["helmCharts"] = []any{d.some(argoMap{"name": "top"}, 2, argoMap{
				"releaseName": "rel", "namespace": "chart", "valuesInline": d.chartValues(), "valuesMerge": d.one("merge", "replace", "override"),
				"valuesFile": "charts/top/v/a.yaml", "additionalValuesFiles": []any{"charts/top/v/z.yaml"}, "skipHooks": true,
			})}
		}
		files["repo/"+level[0]+"/kustomization.yaml"] = argoYAML(k)
	}
	files["repo/base/all.yaml"] = argoWorkloads
	for _, name := range []string{"a", "b"} {
		files["repo/parts/"+name+"/kustomization.yaml"] = "kind: Component\nnameSuffix: -" + name + "\n"
	}
}

func (d *argoDice) kustomizeOptions() argoMap {
	o := d.some(argoMap{}, 4, argoMap{
		"namePrefix": "p-", "namespace": "option", "replicas": []any{argoMap{"name": "db", "count": d.one(0, 3, "4")}},
		"images":       d.few("web:2", "web=api", "web=*:5", "web=other:*", "api@sha256:abc", "example.com:5000/db:$ARGOCD_APP_NAME"),
		"commonLabels": argoMap{"team": d.one("a", "$ARGOCD_APP_NAME")}, "forceCommonLabels": true,
		"commonAnnotations": argoMap{"note": d.one("a:b, c", `"quoted"`, "$ARGOCD_APP_NAMESPACE")}, "commonAnnotationsEnvsubst": true,
		"components": d.few("../parts/a", "../parts/b", "../parts/*"), "ignoreMissingComponents": true,
	})
	if d.IntN(2) == 0 {
		o["labelWithoutSelector"], o["labelIncludeTemplates"] = true, d.one(true, false)
	}
	return o
}
