package try

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/gitops/argocd"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

// Request describes one drill.
type Request struct {
	Name, URL string
	// Cluster has the path and the variables of the Cluster API manifests.
	Cluster v1beta1.ClusterTemplate
	Paths   []string
	// Options and Objects are the input and the result of the rendering for lint.
	Options gitops.Options
	Objects []manifests.Object
	// Timeout is the time for one object to become ready.
	Timeout time.Duration
	// Egress is true if containers run and can connect to other machines.
	Egress bool
}

// Plan returns the plan for a drill in a sandbox, and the number of objects that it leaves out.
func Plan(r Request) (plan *v1beta1.RecoveryPlan, omitted int) {
	spec := v1beta1.RecoveryPlanSpec{
		Source: v1beta1.GitSource{URL: r.URL}, Cluster: r.Cluster,
		Waves: v1beta1.WavePolicy{Timeout: v1beta1.Duration{Duration: r.Timeout}},
		Check: v1beta1.CheckPolicy{Every: &v1beta1.Duration{}},
		// Without egress, the sandbox has no external resources. Its operators may not run, so finalizers would stay.
		Teardown: v1beta1.TeardownPolicy{Drain: v1beta1.DrainPolicy{Policy: v1beta1.DrainSkip}},
		// The sandbox does not enforce NetworkPolicies. The profile stays on, because the API server is
		// real and would call webhooks at URLs.
		Drill:  v1beta1.DrillPolicy{Egress: &v1beta1.DrillEgress{Policy: v1beta1.EgressAllow}},
		ArgoCD: argoPolicy(r.Options.ArgoCD), State: statePaths(r.Paths, r.Options), KnownKinds: knownKinds(r.Options.KnownKinds),
	}
	spec.Cluster.Name = r.Name
	spec.Drill.Overrides, omitted = overrides(r.Objects)
	if r.Egress { // the workloads could harm production, as in any other drill
		spec.Teardown = v1beta1.TeardownPolicy{}
		spec.Drill.Overrides = slices.DeleteFunc(spec.Drill.Overrides, func(o v1beta1.DrillOverride) bool {
			return o.Action == v1beta1.DrillKeep
		})
	}
	for _, s := range r.Options.BootstrapSecrets {
		if s.Kind == "Secret" {
			spec.BootstrapSecrets = append(spec.BootstrapSecrets, v1beta1.BootstrapSecret{
				SecretRef: v1beta1.LocalSecretReference{Name: s.Name},
				Namespace: s.Namespace,
			})
		}
	}
	for _, m := range r.Options.Sources.Mirrors {
		spec.DependencyMirrors = append(spec.DependencyMirrors, v1beta1.Mirror{From: m.From, To: m.To})
	}
	return &v1beta1.RecoveryPlan{Namespace: metav1.NamespaceDefault, Name: r.Name, Spec: spec}, omitted
}

func statePaths(paths []string, o gitops.Options) (all []v1beta1.StatePath) {
	for _, p := range paths {
		all = append(all, v1beta1.StatePath{Path: p, Namespace: o.PathNamespaces[p], ValuesFiles: o.PathValues[p]})
	}
	return all
}

func knownKinds(kinds map[schema.GroupKind]bool) (all []v1beta1.KnownKind) {
	for gk, namespaced := range kinds {
		all = append(all, v1beta1.KnownKind{Group: gk.Group, Kind: gk.Kind, ClusterScoped: !namespaced})
	}
	slices.SortFunc(all, func(a, b v1beta1.KnownKind) int {
		return cmp.Or(cmp.Compare(a.Group, b.Group), cmp.Compare(a.Kind, b.Kind))
	})
	return all
}

func argoPolicy(o gitops.ArgoOptions) *v1beta1.ArgoCDPolicy {
	policy := &v1beta1.ArgoCDPolicy{Namespace: o.Namespace, Sync: o.Sync}
	for _, c := range o.Clusters {
		policy.Clusters = append(policy.Clusters, v1beta1.ArgoCDCluster(c))
	}
	return policy
}

// Secrets returns the Secrets that the plans refer to. A plan copies a Secret under its own name, so
// bootstrap Secrets with one name share one, and must have the same content.
func Secrets(bootstrap []gitops.BootstrapSecret) (secrets []*corev1.Secret, err error) {
	byName := map[string]gitops.BootstrapSecret{}
	for _, s := range bootstrap {
		switch other := byName[s.Name]; {
		case s.Kind != "Secret":
		case len(other.Data) == 0:
			byName[s.Name] = s
		case len(s.Data) > 0 && !(maps.EqualFunc(s.Data, other.Data, bytes.Equal) && maps.Equal(s.Labels, other.Labels)):
			return nil, fmt.Errorf("the bootstrap Secrets %s/%s and %s/%s differ, but a plan can have only one Secret with this name. "+
				"Rename one, or use refloat try", other.Namespace, s.Name, s.Namespace, s.Name)
		}
	}
	for _, s := range sortedmap.All(byName) {
		secrets = append(secrets, secretOf(s))
	}
	return secrets, nil
}

// secretOf returns a bootstrap Secret as it would be beside the plan.
func secretOf(s gitops.BootstrapSecret) *corev1.Secret {
	if len(s.Data) == 0 { // --bootstrap-secret has only the name, and a run refuses an empty Secret
		s.Data = map[string][]byte{"placeholder": []byte("refloat try")}
	}
	meta := metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: s.Name, Labels: s.Labels, Annotations: s.Annotations}
	return &corev1.Secret{ObjectMeta: meta, Data: s.Data}
}

var workloads = []string{"Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "Job", "CronJob", "Pod"}

// overrides keeps workloads as they are, and leaves out the kinds that an API server would not know
// without an operator or a missing chart. Objects of Flux and Argo CD are not counted, because
// Refloat applies their contents.
func overrides(objects []manifests.Object) (list []v1beta1.DrillOverride, omitted int) {
	defined := map[schema.GroupKind]bool{}
	for _, o := range objects {
		if o.GetKind() == "CustomResourceDefinition" {
			defined[manifests.ReadCRD(o.Object).Kind] = true
		}
	}
	for _, o := range objects {
		gk := o.GroupKind()
		entry := v1beta1.DrillOverride{Group: gk.Group, Kind: gk.Kind}
		switch builtIn := builtin.Lookup(gk) != nil; {
		case builtIn && slices.Contains(workloads, gk.Kind):
			entry.Action, entry.Reason = v1beta1.DrillKeep, "pods in the sandbox cannot connect to other machines"
		case !builtIn && !defined[gk]:
			entry.Action, entry.Reason = v1beta1.DrillOmit, "the sandbox does not have its CRD"
			if !isDefinition(gk) {
				omitted++
			}
		}
		if entry.Action != "" && !slices.Contains(list, entry) {
			list = append(list, entry)
		}
	}
	return list, omitted
}

func isDefinition(gk schema.GroupKind) bool {
	return flux.Owns(gk) || gk.Group == argocd.Group && strings.HasPrefix(gk.Kind, "App")
}

var notInNames = regexp.MustCompile(`[^a-z0-9]+`)

// Name returns a valid name for a cluster that is similar to s.
func Name(s string) string {
	if name := strings.Trim(notInNames.ReplaceAllString(strings.ToLower(s), "-"), "-"); name != "" {
		return text.NamePrefix(name, 30)
	}
	return "repository"
}
