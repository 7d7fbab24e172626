package gitops

import (
	"strings"
	"testing"
)

// instance returns a repository with a FluxInstance.
func instance(sync string) files {
	return files{
		"clusters/prod/flux.yaml": crd(operatorGroup, "FluxInstance") + `---
apiVersion: fluxcd.controlplane.io/v1
kind: FluxInstance
metadata: {name: flux, namespace: flux-system}
spec:
  distribution: {version: 2.x, registry: ghcr.io/fluxcd}
  sync: {` + sync + `}
  kustomize:
    patches:
    - {target: {kind: Deployment}, patch: '[{"op": "add", "path": "/spec/replicas", "value": 2}]'}
    - {target: {kind: Kustomization}, patch: '[{"op": "add", "path": "/spec/commonMetadata", "value": {"labels": {"by": "sync"}}}]'}
`,
		"clusters/prod/apps.yaml": kustomization("apps", "./apps", "wait: true"),
		"clusters/prod/own.yaml":  cm("own"),
		"apps/app.yaml":           cm("app"),
	}
}

const syncHere = "kind: GitRepository, url: 'https://git.example.com/platform/fleet', ref: refs/heads/main, path: clusters/prod"

func TestSyncOfAFluxInstanceIsExpanded(t *testing.T) {
	for name, path := range map[string]string{"its own path": "clusters/prod", "from elsewhere": "boot"} {
		t.Run(name, func(t *testing.T) {
			repo := instance(syncHere)
			if path == "boot" {
				repo["boot/flux.yaml"] = repo["clusters/prod/flux.yaml"]
				delete(repo, "clusters/prod/flux.yaml")
			}
			r := expanded(t, repo, Options{}, path)
			same(t, "units", plan(r), path, "Kustomization flux-system/apps (all)", "Kustomization flux-system/flux-system")
			if o := object(t, r, "ConfigMap x/own"); o.Origin.Unit != "Kustomization flux-system/flux-system" || o.GetLabels()["by"] != "sync" {
				t.Errorf("own is of %s with the labels %v", o.Origin.Unit, o.GetLabels())
			}
			object(t, r, "ConfigMap x/app")
			object(t, r, "FluxInstance.fluxcd.controlplane.io flux-system/flux")
			for _, o := range r.Objects {
				if o.GetKind() == "Kustomization" || o.GetKind() == "GitRepository" {
					t.Errorf("%s is applied before its kind is there", o.ID())
				}
			}
			warned(t, r, "because the Flux Operator installs its kind")
		})
	}
}

func TestOtherSourcesOfAFluxInstance(t *testing.T) {
	repo := instance("kind: Bucket, url: minio.example.com, ref: fleet, path: clusters/prod")
	r := expanded(t, repo, Options{}, "clusters/prod")
	if len(r.Skipped) != 1 || !strings.Contains(r.Skipped[0].Error(), "only Flux reads buckets") {
		t.Errorf("skipped %+v", r.Skipped)
	}
	refused(t, instance("kind: Floppy, url: 'a:'"), Options{}, "clusters/prod",
		`clusters/prod/flux.yaml:11: FluxInstance flux-system/flux: spec.sync.kind "Floppy" is unknown; use GitRepository`)
	refused(t, instance("kind: GitRepository"), Options{}, "clusters/prod", "spec.sync.url is missing")
}

// tenants is a ResourceSet with both types of templates.
const tenants = `---
apiVersion: fluxcd.controlplane.io/v1
kind: ResourceSet
metadata: {name: tenants, namespace: flux-system}
spec:
  commonMetadata: {labels: {made: here}}
  wait: true
  inputs:
  - {tenant: a, size: 1000000, admin: true}
  - {tenant: b, size: 2, admin: false}
  resources:
  - apiVersion: v1
    kind: Namespace
    metadata: {name: tenant-<< inputs.tenant >>}
  - apiVersion: v1
    kind: ConfigMap
    metadata: {name: shared}
    data: {from: '<< inputs.tenant >>'}
  - apiVersion: v1
    kind: ServiceAccount
    metadata:
      name: flux
      namespace: tenant-<< inputs.tenant >>
      annotations: {fluxcd.controlplane.io/reconcile: '<< if inputs.admin >>enabled<< else >>disabled<< end >>'}
  - apiVersion: v1
    kind: ResourceQuota
    metadata: {name: size, namespace: 'tenant-<< inputs.tenant >>'}
    spec: {hard: {pods: << inputs.size | quote >>}}
  resourcesTemplate: |
    <<- range $part := list "one" "two" >>
    ---
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: << $part >>, namespace: tenant-<< inputs.tenant >>}
    data: {size: << inputs.size | int | quote >>}
    <<- end >>
`

func TestResourceSets(t *testing.T) {
	repo := files{"s/kinds.yaml": crd(operatorGroup, "ResourceSet") + crd(operatorGroup, "ResourceSetInputProvider"), "s/tenants.yaml": tenants}
	r := expanded(t, repo, Options{}, "s")
	same(t, "units", plan(r), "s", "ResourceSet flux-system/tenants (all)")
	made := 0
	for _, o := range r.Objects {
		if o.Origin.Unit == "ResourceSet flux-system/tenants" {
			made++
			if o.GetLabels()["made"] != "here" || o.Origin.File != "s/tenants.yaml" || o.Rules.Manager != "flux-operator" {
				t.Errorf("%s at %s: labels %v, rules %+v", o.ID(), o.Origin, o.GetLabels(), o.Rules)
			}
		}
	}
	if made != 2+1+1+2+4 {
		t.Errorf("%d objects: %v", made, listing(r))
	}
	object(t, r, "ServiceAccount tenant-a/flux")
	if data := object(t, r, "ConfigMap flux-system/shared").Object["data"].(map[string]any); data["from"] != "a" {
		t.Errorf("of two the first counts: got %v", data)
	}
	if data := object(t, r, "ConfigMap tenant-a/two").Object["data"].(map[string]any); data["size"] != "1000000" {
		t.Errorf("data %v", data)
	}
}

func TestInputsOfResourceSets(t *testing.T) {
	provider := func(spec string) string {
		return "---\napiVersion: fluxcd.controlplane.io/v1\nkind: ResourceSetInputProvider\nmetadata: {name: p, namespace: flux-system}\nspec: {" + spec + "}\n"
	}
	set := func(spec string) string {
		return "---\napiVersion: fluxcd.controlplane.io/v1\nkind: ResourceSet\nmetadata: {name: s, namespace: flux-system}\nspec:\n" +
			"  resources: [{apiVersion: v1, kind: ConfigMap, metadata: {name: 'c-<< inputs.env >>'}}]\n  " + spec + "\n"
	}
	kinds := crd(operatorGroup, "ResourceSet") + crd(operatorGroup, "ResourceSetInputProvider")
	const from = "inputsFrom: [{apiVersion: fluxcd.controlplane.io/v1, kind: ResourceSetInputProvider, name: p}]"
	r := expanded(t, files{"s/a.yaml": kinds + provider("type: Static, defaultValues: {env: dev}") + set(from)}, Options{}, "s")
	object(t, r, "ConfigMap flux-system/c-dev")
	const by = "resourcesTemplate: '{apiVersion: v1, kind: ConfigMap, metadata: {name: << inputs.provider.name >>-of-<< inputs.env >>, namespace: << inputs.provider.namespace >>}, data: {by: << inputs.provider.kind >>}}'"
	r = expanded(t, files{"s/a.yaml": kinds + provider("type: Static, defaultValues: {env: dev}") + set("inputs: [{env: own}]\n  "+from+"\n  "+by)}, Options{}, "s")
	for id, kind := range map[string]string{"ConfigMap flux-system/s-of-own": "ResourceSet", "ConfigMap flux-system/p-of-dev": "ResourceSetInputProvider"} {
		if data := object(t, r, id).Object["data"].(map[string]any); data["by"] != kind {
			t.Errorf("%s: data %v, want by %s", id, data, kind)
		}
	}
	for text, want := range map[string]string{
		provider("type: GitHubTag, url: 'https://git.example.com/x'") + set(from): "gets its inputs from a service (GitHubTag): write them to spec.inputs",
		set(from): "ResourceSetInputProvider.fluxcd.controlplane.io flux-system/p, which is not in the repository",
		set("inputsFrom: [{selector: {matchLabels: {a: b}}}]"): "selects its providers by label",
	} {
		r := expanded(t, files{"s/a.yaml": kinds + text}, Options{}, "s")
		if len(r.Skipped) != 1 || !strings.Contains(r.Skipped[0].Error(), want) {
			t.Errorf("skipped %+v, want %q", r.Skipped, want)
		}
	}
	refused(t, files{"s/a.yaml": kinds + set("inputs: [{other: x}]")}, Options{}, "s", "ResourceSet flux-system/s: spec.resources[0] with spec.inputs[0]: template", "env")
	refused(t, files{"s/a.yaml": kinds + set("inputs: [{env: x}]\n  resourcesTemplate: '<< range $i := until 9000000 >>x<< end >>'")}, Options{}, "s", "the output is too large")
}

// The API server rejects an empty Secret of this type. Other types may be empty there, but their
// users reject them.
func TestCopyFromOfResourceSets(t *testing.T) {
	set := crd(operatorGroup, "ResourceSet") + `---
apiVersion: fluxcd.controlplane.io/v1
kind: ResourceSet
metadata: {name: pull, namespace: flux-system}
spec:
  resources:
  - apiVersion: v1
    kind: Secret
    metadata: {name: pull, namespace: shop, annotations: {fluxcd.controlplane.io/copyFrom: flux-system/registry}}
    type: kubernetes.io/dockerconfigjson
`
	secret := BootstrapSecret{Kind: "Secret", Namespace: "flux-system", Name: "registry", Data: map[string][]byte{".dockerconfigjson": []byte("{}")}}
	o := object(t, expanded(t, files{"s/a.yaml": set}, Options{BootstrapSecrets: []BootstrapSecret{secret}}, "s"), "Secret shop/pull")
	if data, _ := o.Object["data"].(map[string]any); data[".dockerconfigjson"] != "e30=" || o.Object["type"] != "kubernetes.io/dockerconfigjson" {
		t.Errorf("the copy is %v", o.Object)
	}
	r := expanded(t, files{"s/a.yaml": set, "s/b.yaml": cm("b")}, Options{}, "s")
	if want := "Secret shop/pull is a copy of Secret flux-system/registry, which is not in the repository: add it to spec.bootstrapSecrets of a RecoveryPlan or to --bootstrap-file"; len(r.Skipped) != 1 || !strings.Contains(r.Skipped[0].Error(), want) {
		t.Errorf("skipped %+v, want %q", r.Skipped, want)
	}
	sealed := files{"s/a.yaml": set, "s/b.yaml": "apiVersion: v1\nkind: Secret\nmetadata: {name: registry, namespace: flux-system}\nstringData: {a: " + canary + "}\nsops: {mac: x}\n"}
	refused(t, sealed, Options{}, "s", "s/b.yaml:1: is encrypted")
	if o := object(t, expanded(t, sealed, Options{Mode: Lint}, "s"), "Secret shop/pull"); o.Object["sops"] == nil {
		t.Error("the copy of an encrypted Secret is not encrypted")
	}
	refused(t, files{"s/a.yaml": strings.Replace(set, "flux-system/registry", "registry", 1)}, Options{}, "s", "must be namespace/name, not")
}
