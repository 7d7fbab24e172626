package onboard

import (
	"cmp"
	"context"
	"fmt"
	"path"
	"regexp"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/source/worktree"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/providers/capi/owners"
)

// workloadTimeout is how long a workload cluster gets to name its Flux source.
const workloadTimeout = 5 * time.Second

var (
	kustomizations  = schema.GroupVersionKind{Group: "kustomize.toolkit.fluxcd.io", Version: "v1", Kind: "KustomizationList"}
	gitRepositories = schema.GroupVersionKind{Group: "source.toolkit.fluxcd.io", Version: "v1", Kind: "GitRepository"}
	fullCommit      = regexp.MustCompile(`^[0-9a-f]{40}$`)
	versionTag      = regexp.MustCompile(`^v?\d+\.\d+\.\d+`)
)

// notReproduced are fields of owners that change the manifests outside of the cluster path.
var notReproduced = []string{
	"patches", "components", "commonMetadata", "namePrefix", "nameSuffix", "postBuild.substituteFrom", "values", "valuesFrom",
	"source.helm", "source.kustomize", "source.plugin", "sources",
}

// fromOwner takes the repository, the cluster path and the variables from the object that applies
// the Cluster.
func (i *Importer) fromOwner(ctx context.Context, d *Draft, obs capi.Observation) error {
	if obs.Owner == (owners.Ref{}) {
		return nil
	}
	cluster := capi.ClusterMetadata(i.client.RESTMapper())
	if err := i.client.Get(ctx, client.ObjectKey{Namespace: obs.Namespace, Name: obs.Name}, cluster); err != nil {
		return err
	}
	owner, err := owners.Client{Reader: i.client}.Find(ctx, cluster)
	if err != nil || owner == nil {
		return err
	}
	for _, field := range notReproduced {
		if _, set, _ := unstructured.NestedFieldNoCopy(owner.Object, strings.Split("spec."+field, ".")...); set {
			d.lacks("%s sets spec.%s, which Refloat does not read; move these settings to the cluster path or to spec.cluster.variables",
				owner.Ref(), field)
		}
	}
	spec := &d.Plan.Spec
	switch owner.GetKind() {
	case owners.Application:
		spec.Source, spec.Cluster.Path = argoSource(*owner), owner.Text("spec", "source", "path")
	case owners.Kustomization:
		spec.Cluster.Path = fluxPath(*owner)
		spec.Cluster.Variables, _, _ = unstructured.NestedStringMap(owner.Object, "spec", "postBuild", "substitute")
		delete(spec.Cluster.Variables, "CLUSTER_NAME")
		delete(spec.Cluster.Variables, "NAMESPACE")
		spec.Source, err = fluxSource(ctx, i.client, *owner)
	}
	if ref := spec.Source.SecretRef; ref != nil {
		d.Notes = append(d.Notes, fmt.Sprintf("the plan needs a copy of Flux's Secret %s in namespace %s", ref.Name, i.namespace))
	}
	return err
}

func argoSource(application owners.Owner) v1beta1.GitSource {
	src := v1beta1.GitSource{URL: worktree.WithoutUser(application.Text("spec", "source", "repoURL"))}
	switch revision := application.Text("spec", "source", "targetRevision"); {
	case fullCommit.MatchString(revision):
		src.Ref.Commit = revision
	case versionTag.MatchString(revision):
		src.Ref.Tag = revision
	case revision != "HEAD":
		src.Ref.Branch = revision
	}
	return src
}

func fluxPath(kustomization owners.Owner) string {
	return path.Clean("./" + kustomization.Text("spec", "path"))
}

func fluxSource(ctx context.Context, c client.Reader, kustomization owners.Owner) (v1beta1.GitSource, error) {
	named := func(field string) string { return kustomization.Text("spec", "sourceRef", field) }
	if named("kind") != gitRepositories.Kind {
		return v1beta1.GitSource{}, fmt.Errorf("the source of %s is not a GitRepository", kustomization.Ref())
	}
	repository := owners.Owner{Unstructured: &unstructured.Unstructured{}}
	repository.SetGroupVersionKind(gitRepositories)
	repositoryKey := client.ObjectKey{Namespace: cmp.Or(named("namespace"), kustomization.GetNamespace()), Name: named("name")}
	if err := c.Get(ctx, repositoryKey, repository.Unstructured); err != nil {
		return v1beta1.GitSource{}, fmt.Errorf("read the source of %s: %w", kustomization.Ref(), err)
	}
	src := v1beta1.GitSource{URL: worktree.WithoutUser(repository.Text("spec", "url")), Ref: fluxRef(repository)}
	if name := repository.Text("spec", "secretRef", "name"); name != "" {
		src.SecretRef = &v1beta1.LocalSecretReference{Name: name}
	}
	return src, nil
}

// fluxRef returns the field that takes precedence in a GitRepository.
func fluxRef(repository owners.Owner) v1beta1.GitRef {
	ref := func(field string) string { return repository.Text("spec", "ref", field) }
	switch tag, tagged := strings.CutPrefix(ref("name"), "refs/tags/"); {
	case ref("commit") != "":
		return v1beta1.GitRef{Commit: ref("commit")}
	case tagged:
		return v1beta1.GitRef{Tag: tag}
	case ref("name") != "":
		return v1beta1.GitRef{Branch: strings.TrimPrefix(ref("name"), "refs/heads/")}
	case ref("semver") != "":
		return v1beta1.GitRef{SemVer: ref("semver")}
	case ref("tag") != "":
		return v1beta1.GitRef{Tag: ref("tag")}
	}
	return v1beta1.GitRef{Branch: cmp.Or(ref("branch"), "master")}
}

// findState finds the workloads in the same repository: those that Flux applies to the cluster from
// the management cluster, or else the path that Flux in the cluster was bootstrapped with. Errors are
// ignored, because the draft then asks for the paths.
func (i *Importer) findState(ctx context.Context, d *Draft, obs capi.Observation) {
	if len(d.Plan.Spec.State) > 0 {
		return
	}
	addState(ctx, &d.Plan.Spec, i.client, i.namespace, func(k owners.Owner) bool {
		return k.Text("spec", "kubeConfig", "secretRef", "name") == obs.Name+"-kubeconfig"
	})
	config, err := i.clusters.Workloads().Connect(ctx, obs.Incarnation)
	if err != nil || len(d.Plan.Spec.State) > 0 {
		return
	}
	config.Timeout = workloadTimeout
	if workload, err := client.New(config, client.Options{}); err == nil {
		addState(ctx, &d.Plan.Spec, workload, "flux-system", func(k owners.Owner) bool { return k.GetName() == "flux-system" })
	}
}

func addState(ctx context.Context, spec *v1beta1.RecoveryPlanSpec, c client.Reader, namespace string, matches func(owners.Owner) bool) {
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(kustomizations)
	if c.List(ctx, list, client.InNamespace(namespace)) != nil {
		return
	}
	for n := range list.Items {
		k := owners.Owner{Unstructured: &list.Items[n]}
		if !matches(k) {
			continue
		}
		if src, err := fluxSource(ctx, c, k); err == nil && src.URL == spec.Source.URL {
			spec.State = append(spec.State, v1beta1.StatePath{Path: fluxPath(k), Namespace: k.Text("spec", "targetNamespace")})
		}
	}
}
