package gitops

import (
	"slices"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/manifests"
)

func TestMakers(t *testing.T) {
	repo := files{
		"state/flux.yaml": installFlux() + gitRepository("flux-system", fleet) + kustomization("rendered", "./one") +
			kustomization("paused", "./one", "suspend: true") + helmRelease("paused", "suspend: true") +
			kustomization("remote", "./one", "kubeConfig: {secretRef: {name: x}}"),
		"state/argo.yaml": installArgo() + application("rendered", "two") +
			strings.Replace(application("paused", "two"), "{}", "{argocd.argoproj.io/skip-reconcile: 'True'}", 1) +
			argoObject("Application", "plugin", "", toShop, "source: {repoURL: "+fleet+", path: two, plugin: {name: x}}"),
		"state/operator.yaml": crd("fluxcd.controlplane.io", "FluxInstance") + fluxObject("fluxcd.controlplane.io/v1", "FluxInstance", "flux"),
		"one/cm.yaml":         cm("one"), "two/cm.yaml": cm("two"),
	}
	var got []string
	for id, state := range expanded(t, repo, Options{}, "state").Makers {
		got = append(got, id.Kind+" "+id.Name+": "+string(state))
	}
	slices.Sort(got)
	same(t, "makers", got, "Application paused: Suspended", "Application rendered: Expanded", "HelmRelease paused: Suspended",
		"Kustomization paused: Suspended", "Kustomization rendered: Expanded")
}

func TestJobsAndHooksOfAManualApplicationAreLeftOut(t *testing.T) {
	const (
		job      = "apiVersion: batch/v1\nkind: Job\nspec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}\n"
		source   = "source: {repoURL: " + fleet + ", path: tools}"
		rolling  = "strategy: {type: RollingSync, rollingSync: {steps: [{matchExpressions: []}]}}"
		list     = "generators: [{list: {elements: [{a: b}]}}]"
		template = "template: {metadata: {name: tools}, spec: {project: default, " + toShop + ", " + source + "}}"
	)
	with := func(policy string) string {
		return strings.Replace(application("tools", "tools"), "automated: {}", policy, 1)
	}
	set := func(spec ...string) string {
		return "---\napiVersion: argoproj.io/v1alpha1\nkind: ApplicationSet\nmetadata: {name: set, namespace: argocd}\n" +
			"spec: {" + strings.Join(spec, ", ") + "}\n"
	}
	for name, test := range map[string]struct {
		definition string
		sync       []string
		leftOut    bool
	}{
		"automated":              {definition: with("automated: {}")},
		"manual":                 {definition: with(""), leftOut: true},
		"automation is disabled": {definition: with("automated: {enabled: false}"), leftOut: true},
		"named":                  {definition: with(""), sync: []string{"too*"}},
		"another one is named":   {definition: with(""), sync: []string{"shop"}, leftOut: true},
		"asks for a sync":        {definition: with("") + "operation: {sync: {}}\n"},
		"generated":              {definition: set(list, template), leftOut: true},
		"in a rolling sync":      {definition: set(list, template, rolling)},
	} {
		t.Run(name, func(t *testing.T) {
			repo := files{
				"state/all.yaml": installArgo() + test.definition, "tools/cm.yaml": plainCM("settings"),
				"tools/job.yaml":  job + "metadata: {name: reset}\n",
				"tools/hook.yaml": job + "metadata: {generateName: smoke-, annotations: {argocd.argoproj.io/hook: PostSync}}\n",
			}
			r := expanded(t, repo, Options{ArgoCD: ArgoOptions{Sync: test.sync}}, "state")
			var leftOut []string
			for _, o := range r.Objects {
				if o.Rules != nil && o.Rules.Write == manifests.WriteNever {
					leftOut = append(leftOut, o.ID().Name)
				}
			}
			if !test.leftOut {
				same(t, "left out", leftOut)
				return
			}
			same(t, "left out", leftOut, "reset", "smoke-*")
			warned(t, r, "leaves out its Jobs and hooks; to run them on each new cluster, add tools to spec.argoCD.sync")
			warned(t, r, "Job.batch shop/reset (tools/job.yaml")
		})
	}
}
