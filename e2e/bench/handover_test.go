package main

import (
	"context"
	"fmt"
	"io/fs"
	"os"
	"path"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/fluxcd/cli-utils/pkg/kstatus/polling"
	"github.com/fluxcd/pkg/ssa"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/e2e/support/casetest"
	"github.com/refloat-dev/refloat/e2e/support/charttest"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/apply"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/order"
	"github.com/refloat-dev/refloat/manifests/source"
	"github.com/refloat-dev/refloat/manifests/source/git"
)

// handedOver is a repository for Flux with fields that an API server changes or adds: quantities, a
// Secret with stringData, and a custom resource with its definition.
var handedOver = fstest.MapFS{
	"clusters/dev/apps.yaml": file(`apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: kinds, namespace: flux-system}
spec: {path: ./kinds, prune: true, wait: true, interval: 1h, sourceRef: {kind: GitRepository, name: flux-system}}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: apps, namespace: flux-system}
spec:
  path: ./apps
  prune: true
  interval: 1h
  targetNamespace: shop
  dependsOn: [{name: kinds}]
  commonMetadata: {labels: {team: shop}}
  sourceRef: {kind: GitRepository, name: flux-system}
`),
	"kinds/crd.yaml": file(`apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: things.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Thing, plural: things}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
---
apiVersion: v1
kind: Namespace
metadata: {name: shop}
`),
	"apps/web.yaml": file(`apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      serviceAccountName: web
      containers:
        - {name: web, image: web:1, resources: {requests: {cpu: 0.5, memory: 1024Mi}}, ports: [{containerPort: 80}], envFrom: [{secretRef: {name: login}}]}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: web}
---
apiVersion: v1
kind: Secret
metadata: {name: login}
stringData: {user: me}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: web}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects: [{kind: ServiceAccount, name: web, namespace: shop}]
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web}
spec:
  minReplicas: 1
  maxReplicas: 2
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
  metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 80}}}]
---
apiVersion: example.com/v1
kind: Thing
metadata: {name: a}
spec: {size: 1}
`),
}

func file(text string) *fstest.MapFile { return &fstest.MapFile{Data: []byte(text), Mode: 0o644} }

// entry returns a Flux Kustomization for one path of a repository.
func entry(name, path string) *fstest.MapFile {
	return file(fmt.Sprintf("apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {name: %s, namespace: flux-system}\n"+
		"spec: {path: %s, prune: true, interval: 1h, sourceRef: {kind: GitRepository, name: flux-system}}\n", name, path))
}

// bootstrapped returns the files that "flux bootstrap" creates, except for the controllers.
func bootstrapped() fstest.MapFS {
	kinds := "apiVersion: v1\nkind: Namespace\nmetadata: {name: flux-system}\n"
	for kind, group := range map[string]string{"Kustomization": "kustomize.toolkit.fluxcd.io", "GitRepository": "source.toolkit.fluxcd.io"} {
		plural := strings.Replace(strings.ToLower(kind)+"s", "rys", "ries", 1)
		kinds += fmt.Sprintf("---\napiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {name: %s.%s}\n"+
			"spec:\n  group: %s\n  scope: Namespaced\n  names: {kind: %s, plural: %s}\n  versions: [{name: v1, served: true, storage: true, "+
			"subresources: {status: {}}, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]\n", plural, group, group, kind, plural)
	}
	return fstest.MapFS{
		"clusters/dev/flux-system/gotk-components.yaml": file(kinds),
		"clusters/dev/flux-system/gotk-sync.yaml": file("apiVersion: source.toolkit.fluxcd.io/v1\nkind: GitRepository\n" +
			"metadata: {name: flux-system, namespace: flux-system}\nspec: {interval: 1m, url: 'https://git.example.com/fleet.git', ref: {branch: main}}\n---\n" +
			string(entry("flux-system", "./clusters/dev").Data)),
		"clusters/dev/apps.yaml": entry("apps", "./apps"),
		"apps/a.yaml":            file("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, namespace: default}\ndata: {a: b}\n"),
	}
}

// mounted adds the files of a directory below a path.
func mounted(t *testing.T, into fstest.MapFS, at, dir string) fstest.MapFS {
	t.Helper()
	root := os.DirFS(dir)
	err := fs.WalkDir(root, ".", func(p string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		text, err := fs.ReadFile(root, p)
		into[path.Join(at, p)] = &fstest.MapFile{Data: text, Mode: 0o644}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return into
}

// standIns serves the charts of testdata/charts in place of the repositories at these addresses.
func standIns(t *testing.T, addresses []string) (o gitops.Options) {
	t.Helper()
	server := charttest.New(t)
	for _, name := range []string{"podinfo", "cert-manager", "edge"} {
		server.Add(charttest.PackDir(t, os.DirFS("../testdata/charts"), name))
	}
	for _, from := range addresses {
		to := server.Repository()
		if strings.HasPrefix(from, "oci://") {
			to = server.OCI()
		}
		o.Sources.Mirrors = append(o.Sources.Mirrors, source.Mirror{From: from, To: to})
	}
	return o
}

// handOver is a repository for Flux.
type handOver struct {
	files  fstest.MapFS
	path   string
	least  int      // minimum number of objects
	charts []string // addresses of its chart repositories
}

// TestFluxFindsNothingToChange rebuilds repositories for Flux on a real API server. Then it applies
// everything with Flux's own library and field managers, as the controllers do when they start.
// Nothing may change, and only these managers may own rendered fields.
func TestFluxFindsNothingToChange(t *testing.T) {
	handOverAll(t, map[string]handOver{
		"all sorts of fields":              {files: handedOver, path: "clusters/dev", least: 9},
		"a repository that manages itself": {files: bootstrapped(), path: "clusters/dev", least: 7},
		"artifacts and charts": {
			files: mounted(t, fstest.MapFS{}, ".", casetest.Dir(t, "../testdata/fleet.txtar")), path: "clusters/production", least: 10,
			charts: []string{"https://apps.example.com/charts", "oci://security.example.com/charts", "oci://network.example.com/charts"},
		},
	})
}

func handOverAll(t *testing.T, repositories map[string]handOver) {
	for name, c := range repositories {
		t.Run(name, func(t *testing.T) {
			objects, live := rebuilt(t, &git.Snapshot{
				FS: c.files, URL: "https://git.example.com/fleet.git", Ref: "refs/heads/main", Commit: strings.Repeat("c", 40),
			}, c.path, standIns(t, c.charts))
			if len(objects) < c.least {
				t.Fatalf("%d objects: want at least %d", len(objects), c.least)
			}
			assertNothingToChange(t, live, objects)
		})
	}
}

// rebuilt applies a repository to a new control plane.
func rebuilt(t *testing.T, snapshot *git.Snapshot, path string, options gitops.Options) ([]manifests.Object, client.Client) {
	t.Helper()
	ctx := t.Context()
	plane, err := testenv.Start(ctx, testenv.Options{Nodes: 2})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := plane.Stop(context.WithoutCancel(ctx)); err != nil {
			t.Error(err)
		}
	})
	state, err := gitops.Expand(ctx, snapshot, []string{path}, options)
	if err != nil {
		t.Fatal(err)
	}
	graph, err := order.Build(state.Objects, order.Options{Units: state.Units})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := apply.Run(ctx, graph, apply.Options{Config: plane.Config, Simulated: true}); err != nil {
		t.Fatal(err)
	}
	c, err := client.New(plane.Config, client.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return state.Objects, c
}

// controllers are the field managers of Flux's controllers, by the kind that defines a unit.
var controllers = map[string]ssa.Owner{
	"Kustomization": {Field: "kustomize-controller", Group: "kustomize.toolkit.fluxcd.io"},
	"HelmRelease":   {Field: "helm-controller", Group: "helm.toolkit.fluxcd.io"},
}

func assertNothingToChange(t *testing.T, c client.Client, all []manifests.Object) {
	t.Helper()
	ctx := t.Context()
	byUnit := map[string][]*unstructured.Unstructured{}
	for _, o := range all {
		if o.Rules != nil && o.Rules.Hook != nil {
			continue // the hook has completed and was deleted
		}
		kind, _, _ := strings.Cut(o.Origin.Unit, " ")
		assertOneManager(ctx, t, c, o, controllers[kind].Field)
		byUnit[o.Origin.Unit] = append(byUnit[o.Origin.Unit], o.DeepCopy())
	}
	for unit, objects := range byUnit {
		kind, name, _ := strings.Cut(unit, " ")
		namespace, name, _ := strings.Cut(name, "/")
		owner, known := controllers[kind]
		if !known {
			t.Fatalf("objects of %s", unit)
		}
		manager := ssa.NewResourceManager(c, polling.NewStatusPoller(c, c.RESTMapper(), polling.Options{}), owner)
		manager.SetOwnerLabels(objects, name, namespace)
		for _, o := range objects {
			entry, live, merged, err := manager.Diff(ctx, o.DeepCopy(), ssa.DefaultDiffOptions())
			if err != nil {
				t.Errorf("%s: %v", o.GetName(), err)
			} else if entry.Action != ssa.UnchangedAction {
				t.Errorf("%s is %s: live %v, as Flux would have it %v", entry.Subject, entry.Action, live, merged)
			}
		}
		set, err := manager.ApplyAll(ctx, objects, ssa.DefaultApplyOptions())
		if err != nil {
			t.Fatal(err)
		}
		for _, entry := range set.Entries {
			if entry.Action != ssa.UnchangedAction {
				t.Errorf("%s is %s when Flux applies it", entry.Subject, entry.Action)
			}
		}
	}
}

// assertOneManager checks which field manager applied a live object.
func assertOneManager(ctx context.Context, t *testing.T, c client.Client, o manifests.Object, manager string) {
	t.Helper()
	live := &unstructured.Unstructured{}
	live.SetGroupVersionKind(o.GroupVersionKind())
	if err := c.Get(ctx, client.ObjectKeyFromObject(o.Unstructured), live); err != nil {
		t.Errorf("%s: %v", o.ID(), err)
		return
	}
	var applied []string
	for _, m := range live.GetManagedFields() {
		if m.Operation == "Apply" {
			applied = append(applied, m.Manager)
		}
	}
	if len(applied) != 1 || applied[0] != manager {
		t.Errorf("%s is applied by %q: want %s alone", o.ID(), applied, manager)
	}
}
