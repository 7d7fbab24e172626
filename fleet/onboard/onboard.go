// Package onboard drafts a RecoveryPlan for an existing Cluster, and finds what is missing before
// Refloat can rebuild it.
package onboard

import (
	"cmp"
	"context"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"
	"sync"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/clock"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/providers/capi/template"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/repoconfig"
)

// Options replace what Refloat finds in Flux and Argo CD objects. Paths can use ${CLUSTER_NAME}.
type Options struct {
	URL, Branch, Path string
	State             []string
}

func (o Options) given() bool { return cmp.Or(o.URL, o.Branch, o.Path) != "" || len(o.State) > 0 }

// Draft is a plan for an existing Cluster.
type Draft struct {
	Plan *v1beta1.RecoveryPlan
	// Stored is true if Plan is the one on the management cluster, so that there is nothing to apply.
	Stored bool
	// Missing lists what a user has to do first, and Notes what else the user should know.
	Missing, Notes []string
}

func (d *Draft) lacks(format string, args ...any) {
	d.Missing = append(d.Missing, fmt.Sprintf(format, args...))
}

// YAML returns the plan without empty fields.
func (d *Draft) YAML() ([]byte, error) {
	spec := d.Plan.Spec
	cluster := map[string]any{"name": spec.Cluster.Name, "path": spec.Cluster.Path}
	if len(spec.Cluster.Variables) > 0 {
		cluster["variables"] = spec.Cluster.Variables
	}
	source, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&spec.Source)
	if err != nil {
		return nil, err
	}
	if spec.Source.Ref == (v1beta1.GitRef{}) {
		delete(source, "ref")
	}
	fields := map[string]any{"source": source, "cluster": cluster, "state": append([]v1beta1.StatePath{}, spec.State...)}
	if spec.ArgoCD != nil {
		fields["argoCD"] = spec.ArgoCD
	}
	if len(spec.KnownKinds) > 0 {
		fields["knownKinds"] = spec.KnownKinds
	}
	return yaml.Marshal(map[string]any{
		"apiVersion": v1beta1.GroupVersion.String(), "kind": "RecoveryPlan",
		"metadata": map[string]any{"name": d.Plan.Name, "namespace": d.Plan.Namespace},
		"spec":     fields,
	})
}

// Importer drafts plans for the Clusters of one namespace, with the rights of the user.
type Importer struct {
	client    client.Client
	clusters  *capi.Clusters
	namespace string
	options   Options
	// fetched has each revision of the drafts once, because a fleet often has one repository.
	fetched map[string]func() (*git.Snapshot, error)
}

// New returns an Importer.
func New(c client.Client, namespace string, o Options) *Importer {
	return &Importer{
		client: c, namespace: namespace, options: o, fetched: map[string]func() (*git.Snapshot, error){},
		clusters: &capi.Clusters{Client: c, Reader: c, Clock: clock.RealClock{}, Records: access.Records(c)},
	}
}

// WithoutPlan returns the Clusters that no plan names, except those of drills.
func (i *Importer) WithoutPlan(ctx context.Context) (names []string, err error) {
	plans, clusters := &v1beta1.RecoveryPlanList{}, &clusterv1.ClusterList{}
	if err := i.client.List(ctx, plans, client.InNamespace(i.namespace)); err != nil && !meta.IsNoMatchError(err) {
		return nil, err
	}
	err = i.client.List(ctx, clusters, client.InNamespace(i.namespace))
	for _, cluster := range clusters.Items {
		planned := slices.ContainsFunc(plans.Items, func(p v1beta1.RecoveryPlan) bool { return p.Spec.Cluster.Name == cluster.Name })
		if !planned && !template.ThrowAway(cluster.Name) && cluster.DeletionTimestamp == nil {
			names = append(names, cluster.Name)
		}
	}
	return names, err
}

// Import drafts the plan for a Cluster. With adopt, it allows Refloat to delete the Cluster if
// nothing else is missing, and prefers the stored plan to a draft. A Cluster that does not exist is a capi.NotFoundError.
func (i *Importer) Import(ctx context.Context, name string, adopt bool) (*Draft, error) {
	d := &Draft{Plan: &v1beta1.RecoveryPlan{Namespace: i.namespace, Name: name}} // a new plan gets the name of the Cluster
	d.Plan.Spec.Cluster.Name = name
	var stored *v1beta1.RecoveryPlan
	var err error
	if adopt && !i.options.given() {
		if stored, err = i.storedFor(ctx, name); err != nil {
			return nil, err
		}
	}
	clusters := i.clusters.For(cmp.Or(stored, d.Plan).Name)
	obs, err := clusters.Observe(ctx, i.namespace, name)
	if err != nil || !obs.Exists {
		return nil, cmp.Or[error](err, &capi.NotFoundError{Namespace: i.namespace, Name: name})
	}
	if err := i.fromOwner(ctx, d, obs); err != nil {
		d.Notes = append(d.Notes, err.Error())
	}
	if stored != nil {
		d.Plan, d.Stored = stored, true
	} else {
		i.fromOptions(&d.Plan.Spec)
		i.fromRepository(ctx, d)
		i.findState(ctx, d, obs)
	}
	i.check(ctx, d, obs)
	switch {
	case obs.Foreign == nil:
	case adopt && len(d.Missing) == 0 && obs.Foreign.Plan == "":
		d.Notes = append(d.Notes, "adopted: runs of the plan may delete this Cluster")
		return d, clusters.AllowDeletion(ctx, obs.Incarnation)
	default:
		d.lacks("Last, after a drill, allow Refloat to delete the Cluster: use --adopt when nothing else is missing, or run: %s",
			obs.Foreign.Adopt)
	}
	return d, nil
}

// storedFor returns the plan for a Cluster; nil if there is none. Of several, it takes only one with the same name.
func (i *Importer) storedFor(ctx context.Context, name string) (*v1beta1.RecoveryPlan, error) {
	list := &v1beta1.RecoveryPlanList{}
	if err := i.client.List(ctx, list, client.InNamespace(i.namespace)); err != nil && !meta.IsNoMatchError(err) {
		return nil, err
	}
	plans := slices.DeleteFunc(list.Items, func(p v1beta1.RecoveryPlan) bool {
		return p.Spec.Cluster.Name != name || p.Spec.Cluster.ManagementClusterSecretRef != nil
	})
	for _, plan := range plans {
		if plan.Name == name || len(plans) == 1 {
			return &plan, nil
		}
	}
	return nil, nil
}

func (i *Importer) fromOptions(spec *v1beta1.RecoveryPlanSpec) {
	named := strings.NewReplacer("${CLUSTER_NAME}", spec.Cluster.Name, "${NAMESPACE}", i.namespace).Replace
	spec.Source.URL, spec.Cluster.Path = cmp.Or(i.options.URL, spec.Source.URL), cmp.Or(named(i.options.Path), spec.Cluster.Path)
	if i.options.Branch != "" {
		spec.Source.Ref = v1beta1.GitRef{Branch: i.options.Branch}
	}
	for _, path := range i.options.State {
		spec.State = append(spec.State, v1beta1.StatePath{Path: named(path)})
	}
}

// fromRepository takes the settings of .refloat.yaml. The user's paths come first. render reports a failed fetch.
func (i *Importer) fromRepository(ctx context.Context, d *Draft) {
	spec := &d.Plan.Spec
	if spec.Source.URL == "" {
		return
	}
	snapshot, err := i.fetch(ctx, d)
	if err != nil {
		return
	}
	config, err := repoconfig.Read(snapshot.FS)
	if err != nil {
		d.lacks("%v", err)
	}
	if c := config.Cluster(spec.Cluster.Name); c != nil && len(i.options.State) == 0 {
		spec.State, spec.ArgoCD = c.State, c.ArgoCD
	}
	// A commit must not choose which Secrets leave the management cluster, so these are only advice.
	for _, s := range config.Assume.Secrets {
		d.Notes = append(d.Notes, fmt.Sprintf("%s assumes Secret %s. If the cluster needs it, add it to spec.bootstrapSecrets",
			repoconfig.File, s))
	}
	if spec.KnownKinds = config.Assume.Kinds; len(spec.KnownKinds) > 0 {
		d.Notes = append(d.Notes, "spec.knownKinds comes from "+repoconfig.File+". Check that every new cluster has these kinds")
	}
}

// check makes the checks of a preflight that are about the Cluster API objects.
func (i *Importer) check(ctx context.Context, d *Draft, obs capi.Observation) {
	m := i.render(ctx, d)
	if len(d.Plan.Spec.State) == 0 {
		d.lacks("Pass the directories with the workloads: --path DIR")
	}
	if obs.Paused {
		d.lacks("Unpause the Cluster; Cluster API does not delete paused Clusters")
	}
	found, notes, err := i.clusters.GitOps().Owners(ctx, obs.Incarnation, m)
	for _, owner := range found {
		notes = append(notes, fmt.Sprintf("Refloat suspends %s while the cluster is deleted. That needs the rights in deploy/gitops", owner))
	}
	d.Notes = append(d.Notes, notes...)
	errs := []error{err, i.clusters.Workloads().RefuseHome(ctx, obs.Incarnation)}
	if m != nil {
		absent, err := i.clusters.Checks().NotInPath(ctx, m)
		for _, object := range absent {
			d.lacks("Add %s to %s; a rebuilt cluster would not have it", object, d.Plan.Spec.Cluster.Path)
		}
		checks := i.clusters.Checks()
		errs = append(errs, err, cmp.Or(checks.Preflight(ctx, m), checks.Obstacles(ctx, m)))
		d.Notes = append(d.Notes, m.Notes...)
	}
	for _, err := range errs {
		if err != nil {
			d.lacks("%v", err)
		}
	}
}

// render returns the manifests in the cluster path; nil if they cannot be read.
func (i *Importer) render(ctx context.Context, d *Draft) *template.Manifests {
	spec := &d.Plan.Spec
	if spec.Source.URL == "" || spec.Cluster.Path == "" {
		d.lacks("Commit the Cluster API manifests of the cluster, and pass their location: --git URL --cluster-path DIR")
		return nil
	}
	snapshot, err := i.fetch(ctx, d)
	if err != nil {
		d.lacks("The manifests were not checked: %v. Apply the plan and run refloat check", err)
		return nil
	}
	// One Kustomization often applies a directory with a subdirectory for each cluster.
	guessed := i.options.Path == "" && !d.Stored
	if own := path.Join(spec.Cluster.Path, spec.Cluster.Name); guessed && exists(snapshot, own) {
		spec.Cluster.Path = own
	}
	for _, state := range spec.State {
		if !exists(snapshot, state.Path) {
			d.lacks("The repository has no directory %s; pass the directories with the workloads: --path DIR", state.Path)
		}
	}
	request := engine.RequestFor(*spec, i.namespace, spec.Cluster.Name, "", engine.Access{})
	rendered, err := engine.RenderCluster(ctx, snapshot, request, gitops.Options{Decrypt: withoutKeys{draft: d}})
	var m *template.Manifests
	if err == nil {
		m, err = rendered.Parse(request)
	}
	if err != nil {
		d.lacks("%v", err)
	}
	return m
}

func exists(snapshot *git.Snapshot, dir string) bool {
	_, err := fs.Stat(snapshot.FS, path.Clean("./"+dir))
	return err == nil
}

// fetch uses Secrets only for a stored plan. The source of a draft comes from an object of Flux or Argo CD, whose author
// must not choose where a Secret of this namespace is sent.
func (i *Importer) fetch(ctx context.Context, d *Draft) (*git.Snapshot, error) {
	src := d.Plan.Spec.Source
	if d.Stored {
		secrets, err := access.ForUser(i.client, "").Source(ctx, recovery.PlanScope(d.Plan), src)
		if err != nil {
			return nil, err
		}
		return git.Fetch(ctx, engine.SourceOptions(src, secrets))
	}
	key := fmt.Sprint(src.URL, src.Ref)
	if i.fetched[key] == nil {
		i.fetched[key] = sync.OnceValues(func() (*git.Snapshot, error) {
			return git.Fetch(ctx, engine.SourceOptions(src, engine.Access{}))
		})
	}
	return i.fetched[key]()
}

// withoutKeys empties encrypted Secrets, so that the other checks can run.
type withoutKeys struct {
	gitops.Closed
	draft *Draft
}

// Object implements render.Decrypter.
func (w withoutKeys) Object(u *unstructured.Unstructured) (bool, error) {
	if !render.Sealed(u.Object) {
		return false, nil
	}
	if len(w.draft.Plan.Spec.BootstrapSecrets) == 0 { // otherwise, each check and each run tries the keys
		w.draft.lacks("Secret %s is encrypted; add its SOPS key to spec.bootstrapSecrets of the plan. "+
			"Refloat copies that key to the cluster, so use one that decrypts nothing else", u.GetName())
	}
	maps.DeleteFunc(u.Object, func(field string, _ any) bool { return field != "apiVersion" && field != "kind" && field != "metadata" })
	return true, nil
}
