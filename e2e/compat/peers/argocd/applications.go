package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"slices"

	"github.com/argoproj/argo-cd/gitops-engine/v3/pkg/sync/hook"
	"github.com/argoproj/argo-cd/gitops-engine/v3/pkg/sync/syncwaves"
	"github.com/argoproj/argo-cd/gitops-engine/v3/pkg/utils/kube"
	"github.com/argoproj/argo-cd/v3/common"
	"github.com/argoproj/argo-cd/v3/controller"
	"github.com/argoproj/argo-cd/v3/pkg/apis/application/v1alpha1"
	"github.com/argoproj/argo-cd/v3/reposerver/apiclient"
	"github.com/argoproj/argo-cd/v3/reposerver/repository"
	apppath "github.com/argoproj/argo-cd/v3/util/app/path"
	"github.com/argoproj/argo-cd/v3/util/argo"
	"github.com/argoproj/argo-cd/v3/util/git"
	argoio "github.com/argoproj/argo-cd/v3/util/io"
	"github.com/argoproj/argo-cd/v3/util/kustomize"
	"github.com/argoproj/argo-cd/v3/util/settings"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/yaml"
)

// task is an object in one phase of a sync.
type task struct {
	Phase  string                     `json:"phase"`
	Wave   int                        `json:"wave"`
	Object *unstructured.Unstructured `json:"object"`
}

func (r *run) checkout() (err error) {
	if r.copy != "" {
		return nil
	}
	if r.copy, err = os.MkdirTemp("", "argocd"); err != nil {
		return err
	}
	return os.CopyFS(r.copy, os.DirFS(r.Dir))
}

// entry returns the objects that a user applies by hand.
func (r *run) entry(ctx context.Context) ([]*unstructured.Unstructured, error) {
	root, source := r.Dir, &v1alpha1.ApplicationSource{Path: r.Path, Directory: &v1alpha1.ApplicationSourceDirectory{Recurse: true}}
	entries, err := os.ReadDir(filepath.Join(r.Dir, r.Path))
	if err != nil {
		source.Path, source.Directory.Include = filepath.Split(r.Path)
	}
	if slices.ContainsFunc(entries, func(e os.DirEntry) bool { return e.Name() == "Chart.yaml" || kustomize.IsKustomization(e.Name()) }) {
		if err := r.checkout(); err != nil {
			return nil, err
		}
		root, source.Directory = r.copy, nil
	}
	objects, err := r.generate(ctx, root, &apiclient.ManifestRequest{AppName: "entry", ApplicationSource: source})
	if err != nil || r.Secrets == "" {
		return objects, err
	}
	data, unread := os.ReadFile(r.Secrets)
	secrets, err := kube.SplitYAML(data)
	return append(objects, secrets...), errors.Join(unread, err)
}

func (r *run) request(app *v1alpha1.Application) *apiclient.ManifestRequest {
	return &apiclient.ManifestRequest{
		AppName: app.InstanceName(r.namespace()), Namespace: app.Spec.Destination.Namespace, ProjectName: app.Spec.Project,
		AppLabelKey:    cmp.Or(r.setting("application.instanceLabelKey"), common.LabelKeyAppInstance),
		TrackingMethod: r.setting("application.resourceTrackingMethod"), InstallationID: r.setting("installationID"),
		KustomizeOptions:   &v1alpha1.KustomizeOptions{BuildOptions: r.setting("kustomize.buildOptions")},
		ProjectSourceRepos: []string{"*"}, RefSources: map[string]*v1alpha1.RefTarget{},
	}
}

func (r *run) application(ctx context.Context, o *unstructured.Unstructured, u *unit) error {
	app := &v1alpha1.Application{}
	if err := convert(o, app); err != nil || !r.here(app.Spec.Destination) {
		return err
	}
	app.Spec, u.app = *argo.NormalizeApplicationSpec(&app.Spec), app
	q := r.request(app)
	for _, s := range app.Spec.GetSources() {
		if s.Chart != "" || !git.SameURL(s.RepoURL, r.URL) {
			return errRemote
		}
		q.RefSources["$"+s.Ref] = &v1alpha1.RefTarget{Repo: v1alpha1.Repository{Repo: s.RepoURL}}
	}
	if err := r.checkout(); err != nil {
		return err
	}
	for _, s := range app.Spec.GetSources() {
		if q.ApplicationSource = &s; s.Ref != "" && s.Path == "" {
			continue
		}
		objects, err := r.generate(ctx, r.copy, q)
		if err := errors.Join(err, r.restore(s.Path)); err != nil {
			return err
		}
		u.rendered = append(u.rendered, objects...)
	}
	for _, o := range u.rendered {
		// Definitions are expanded before the scopes of all kinds are known.
		if o.GetNamespace() == "" && o.GroupVersionKind().Group == "argoproj.io" {
			o.SetNamespace(q.Namespace)
		}
	}
	return nil
}

// restore undoes "kustomize edit".
func (r *run) restore(dir string) error {
	for _, name := range kustomize.KustomizationNames {
		if data, err := os.ReadFile(filepath.Join(r.Dir, dir, name)); err == nil && filepath.IsLocal(filepath.Join(dir, name)) {
			return os.WriteFile(filepath.Join(r.copy, dir, name), data, 0o600)
		}
	}
	return nil
}

// generate calls the repo-server.
func (r *run) generate(ctx context.Context, root string, q *apiclient.ManifestRequest) ([]*unstructured.Unstructured, error) {
	dir, err := apppath.Path(root, q.ApplicationSource.Path)
	if err != nil {
		return nil, err
	}
	q.Repo, q.KubeVersion, q.ApiVersions = &v1alpha1.Repository{Repo: q.ApplicationSource.RepoURL}, kubeVersion, apiVersions
	checkouts := argoio.NewRandomizedTempPaths(root)
	checkouts.Add(git.NormalizeGitURL(r.URL), root)
	response, err := repository.GenerateManifests(ctx, dir, root, commit, q, false, git.NoopCredsStore{}, resource.Quantity{}, checkouts)
	if err != nil {
		return nil, err
	}
	objects := make([]*unstructured.Unstructured, len(response.Manifests))
	for i, manifest := range response.Manifests {
		err = errors.Join(err, json.Unmarshal([]byte(manifest), &objects[i]))
	}
	return objects, err
}

// sync lists what the application controller would apply to an empty cluster.
func (r *run) sync(u *unit) error {
	q, filter := r.request(u.app), settings.ResourcesFilter{}
	objects, _, err := controller.NormalizeTargetObjects(q.Namespace, u.rendered, r, func(o *unstructured.Unstructured) error {
		return argo.NewResourceTracking().SetAppInstance(
			o,
			q.AppLabelKey,
			q.AppName,
			q.Namespace,
			v1alpha1.TrackingMethod(q.TrackingMethod),
			q.InstallationID,
		)
	})
	for key, into := range map[string]any{
		"exclusions": &filter.ResourceExclusions,
		"inclusions": &filter.ResourceInclusions,
		"selectors":  &filter.ResourceSelectors,
	} {
		err = errors.Join(err, yaml.Unmarshal([]byte(r.setting("resource."+key)), into))
	}
	for _, o := range objects {
		group, server := o.GroupVersionKind().Group, v1alpha1.KubernetesInternalAPIServerAddr
		selector, invalid := labels.Parse(filter.GetLabelSelector(group, o.GetKind(), server))
		switch {
		case invalid != nil:
			return invalid
		case filter.IsExcludedResource(group, o.GetKind(), server), !selector.Matches(labels.Set(o.GetLabels())), hook.Skip(o):
		case hook.IsHook(o):
			for _, phase := range hook.Types(o) {
				u.Objects = append(u.Objects, task{string(phase), syncwaves.Wave(o), o})
			}
		default:
			u.Objects = append(u.Objects, task{"Sync", syncwaves.Wave(o), o})
		}
	}
	advance(u.Objects)
	u.Objects = append(u.Objects, createdNamespace(u.app)...)
	return err
}

// advance stands in for the sorting of a sync, which is not exported.
func advance(tasks []task) {
	order := map[string]int{"PreSync": -3, "Sync": -2, "PostSync": -1}
	slices.SortFunc(tasks, func(a, b task) int { return cmp.Or(order[a.Phase]-order[b.Phase], a.Wave-b.Wave) })
	for i, t := range tasks {
		if t.Object.GetKind() != "Namespace" && !kube.IsCRD(t.Object) {
			continue
		}
		kind := text(t.Object, "spec", "names", "kind") + "." + text(t.Object, "spec", "group")
		if first := slices.IndexFunc(tasks[:i], func(user task) bool {
			return user.Object.GetNamespace() == t.Object.GetName() || user.Object.GroupVersionKind().GroupKind().String() == kind
		}); first >= 0 {
			tasks[i].Phase, tasks[i].Wave = tasks[first].Phase, tasks[first].Wave
		}
	}
}

// createdNamespace stands in for code of the controller that is not exported.
func createdNamespace(app *v1alpha1.Application) []task {
	policy := app.Spec.SyncPolicy
	if policy == nil || !policy.SyncOptions.HasOption("CreateNamespace=true") || app.Spec.Destination.Namespace == "" {
		return nil
	}
	o := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "v1", "kind": "Namespace"}}
	o.SetName(app.Spec.Destination.Namespace)
	if m := policy.ManagedNamespaceMetadata; m != nil {
		o.SetLabels(m.Labels)
		o.SetAnnotations(labels.Merge(m.Annotations, labels.Set{"argocd.argoproj.io/sync-options": "ServerSideApply=true"}))
	}
	return []task{{Phase: "PreSync", Object: o}}
}
