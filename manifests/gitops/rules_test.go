package gitops

import (
	"strings"
	"testing"
)

// An invalid program in the repository is reported with its location before anything is created.
func TestInvalidProgramsAreRefused(t *testing.T) {
	argo := func(setting, app string) files {
		return files{"s/argo.yaml": installArgo(), "s/cm.yaml": settings(setting), "s/a.yaml": app, "app/a.yaml": plainCM("a")}
	}
	for name, test := range map[string]struct {
		repo  files
		wants []string
	}{
		"CEL": {
			files{"s/a.yaml": installFlux() + kustomization("app", "app", "healthCheckExprs: [{apiVersion: v1, kind: ConfigMap, current: 'status.x =='}]"), "app/a.yaml": cm("a")},
			[]string{"s/a.yaml:", "Kustomization flux-system/app", "spec.healthCheckExprs", "is not valid"},
		},
		"CEL with an unknown function": {
			files{"s/a.yaml": installFlux() + kustomization("app", "app", "healthCheckExprs: [{apiVersion: v1, kind: ConfigMap, current: 'fooo(data.key)'}]"), "app/a.yaml": cm("a")},
			[]string{"s/a.yaml:", "unknown function fooo"},
		},
		"CEL for a kind without objects": {
			files{"s/a.yaml": installFlux() + kustomization("app", "app", "healthCheckExprs: [{apiVersion: x/v1, kind: X, current: 'true', failed: '('}]"), "app/a.yaml": cm("a")},
			[]string{"s/a.yaml:", "for X", "is not valid"},
		},
		"Lua": {
			argo("resource.customizations.health.ConfigMap: 'return {'", application("app", "app")),
			[]string{"s/cm.yaml:2: ", "resource.customizations.health.ConfigMap of ConfigMap argocd/argocd-cm", "is not valid", "used for ConfigMap"},
		},
		"Lua with os.execute": {
			argo("resource.customizations.health.ConfigMap: 'os.execute(\"id\") return {status = \"Healthy\"}'", application("app", "app")),
			[]string{"s/cm.yaml:2: ", "it calls os.execute", "used for ConfigMap"},
		},
		"jq for all Applications": {
			argo("resource.customizations.ignoreDifferences.ConfigMap: 'jqPathExpressions: [.data.(]'", application("app", "app")),
			[]string{"s/cm.yaml:2: ", "jq path expression \".data.(\"", "ConfigMap argocd/argocd-cm", "is not valid"},
		},
		"jq of an Application": {
			argo("a: b", application("app", "app", "ignoreDifferences: [{kind: ConfigMap, jqPathExpressions: ['.data | nothing']}]")),
			[]string{"s/a.yaml:", "jq path expression", "spec.ignoreDifferences[0] of Application argocd/app", "is not valid"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			refused(t, test.repo, Options{}, "s", test.wants...)
			// In mode Lint, the result contains the error and all other objects.
			r := expanded(t, test.repo, Options{Mode: Lint}, "s")
			if len(r.Faults) != 1 || len(r.Objects) == 0 || !strings.Contains(r.Faults[0].Error(), "is not valid") {
				t.Errorf("faults %v, %d objects", r.Faults, len(r.Objects))
			}
		})
	}
}

// If an invalid definition causes missing input in another one, only the invalid one is reported.
func TestOnlyCausesAreReported(t *testing.T) {
	repo := files{
		"s/a.yaml":        installFlux() + kustomization("settings", "settings") + kustomization("app", "app", "postBuild: {substituteFrom: [{kind: ConfigMap, name: settings}]}"),
		"settings/a.yaml": strings.Replace(cm("settings"), "namespace: x", "namespace: flux-system", 1) + "---\nkind: Nothing\n", "app/a.yaml": cm("a"),
	}
	_, err := Expand(t.Context(), repo.snapshot(), []string{"s"}, Options{})
	if err == nil || !strings.Contains(err.Error(), "settings/a.yaml:8: ") || strings.Contains(err.Error(), "is not in the repository") {
		t.Errorf("got %v", err)
	}
}
