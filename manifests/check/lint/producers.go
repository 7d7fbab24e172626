package lint

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
	known "github.com/refloat-dev/refloat/manifests/kinds/generated"
)

// products are objects that controllers create from rendered ones. An empty namespace means all
// namespaces.
type products struct {
	made map[manifests.ID]bool
	// added has the keys that they add to other objects. "*" stands for any.
	added map[manifests.ID][]string
	// Index has the products that other packages need, too.
	*known.Index
	// arguments are names of Secrets in the arguments of containers, by namespace.
	arguments map[string][]string
	// granted are Secrets that a Role allows to update by name.
	granted map[manifests.ID]bool
	// generators are the ArtifactGenerators.
	generators []manifests.Object
}

// born contains the ConfigMaps that every cluster creates.
var born = map[string][]string{
	"":            {"kube-root-ca.crt", "openshift-service-ca.crt"},
	"kube-system": {"extension-apiserver-authentication", "kube-proxy", "kubeadm-config", "kubelet-config", "coredns"},
	"kube-public": {"cluster-info"},
}

func (s *state) findProducts(in Input) *products {
	p := &products{
		made:      map[manifests.ID]bool{},
		Index:     known.Of(in.Objects, in.Units),
		added:     map[manifests.ID][]string{},
		arguments: map[string][]string{},
		granted:   map[manifests.ID]bool{},
	}
	for namespace, names := range born {
		for _, name := range names {
			p.make(index.ConfigMap, namespace, name)
		}
	}
	p.make(index.ServiceAccount, "kube-system", "coredns")
	for _, it := range s.Items {
		for _, c := range it.Facts().Creates {
			if c.Unordered { // the index has the others
				p.add(it.Raw, it.ID.Namespace, c)
			}
		}
		p.fill(it)
		if produce := producers[it.ID.GroupKind()]; produce != nil {
			produce(p, it)
		}
	}
	for _, w := range s.workloads {
		p.arguments[w.ID.Namespace] = append(p.arguments[w.ID.Namespace], secretArguments(w)...)
		p.running(w)
	}
	return p
}

// fill records the keys that the controller of an object adds to others.
func (p *products) fill(it *item) {
	for _, f := range it.Facts().Fills {
		keys := []string{"*"}
		if f.Keys != "" {
			keys = f.Keys.Strings(it.Raw)
		}
		for _, id := range f.IDs(it.Raw, it.ID.Namespace) {
			p.added[id] = append(p.added[id], keys...)
		}
	}
}

// adds reports whether a controller may add a key to an object.
func (p *products) adds(id manifests.ID, key string) bool {
	anywhere := id
	anywhere.Namespace = ""
	return text.Overlap(slices.Concat(p.added[id], p.added[anywhere]), []string{key, "*"})
}

// running adds objects with fixed names that running programs create.
func (p *products) running(w *workload) {
	for _, operator := range kinds.Controllers() {
		if operator.Creates != nil && runs(w, operator) {
			p.add(w.Raw, w.ID.Namespace, operator.Creates...)
		}
	}
}

// runs reports whether a workload has an image of a controller.
func runs(w *workload, operator *kinds.Controller) bool {
	return slices.ContainsFunc(containers(w), func(c container) bool { return operator.HasImage(nested.String(c.raw, "image")) })
}

func (p *products) add(object map[string]any, namespace string, creations ...kinds.Creation) {
	for _, c := range creations {
		for _, id := range c.IDs(object, namespace) {
			p.made[id] = true
		}
	}
}

func (p *products) make(gk schema.GroupKind, namespace, name string) {
	if name != "" {
		p.made[manifests.NewID(gk, namespace, name)] = true
	}
}

// has reports whether a controller creates the object.
func (p *products) has(id manifests.ID) bool {
	anywhere := id
	anywhere.Namespace = ""
	if p.made[id] || p.made[anywhere] || p.granted[id] || p.granted[anywhere] {
		return true
	}
	if id.Kind == "ExternalArtifact" && slices.ContainsFunc(p.generators, func(g manifests.Object) bool { return flux.Generates(g, id) }) {
		return true
	}
	_, made := p.LikelyMaker(id)
	return made || id.Kind == "Secret" && slices.Contains(p.arguments[id.Namespace], id.Name)
}

// producers contains what Kubernetes and Flux create. The others are data in package kinds.
var producers = map[schema.GroupKind]func(*products, *item){
	index.StatefulSet: templateClaims, index.Role: grantedWrites, index.ClusterRole: grantedWrites,
	flux.GeneratorKind: func(p *products, it *item) { p.generators = append(p.generators, it.Object) },
	index.FluxInstance: func(p *products, it *item) {
		syncName := cmp.Or(nested.String(it.Spec, "sync", "name"), it.ID.Namespace)
		p.make(schema.GroupKind{Group: sourceGroup, Kind: nested.String(it.Spec, "sync", "kind")}, it.ID.Namespace, syncName)
	},
}

// templateClaims adds the claims for the pods of a StatefulSet.
func templateClaims(p *products, it *item) {
	const most = 1000 // replicas
	for _, t := range nested.Maps(it.Spec, "volumeClaimTemplates") {
		for n := range min(nested.Int(it.Spec, 1, "replicas"), most) {
			p.make(index.Claim, it.ID.Namespace, fmt.Sprintf("%s-%s-%d", nested.String(t, "metadata", "name"), it.ID.Name, n))
		}
	}
}

// grantedWrites adds Secrets and ConfigMaps that a Role allows to update by name. The program
// with this Role probably creates them.
func grantedWrites(p *products, it *item) {
	for _, r := range it.WriteRules() {
		for resource, gk := range map[string]schema.GroupKind{"secrets": index.Secret, "configmaps": index.ConfigMap} {
			if !contains(nested.Strings(r, "resources"), resource) {
				continue
			}
			for _, name := range nested.Strings(r, "resourceNames") {
				p.granted[manifests.ID{Kind: gk.Kind, Namespace: it.ID.Namespace, Name: name}] = true
			}
		}
	}
}

// secretArguments returns the values of flags with the name of a Secret, such as
// --secret-name=x.
func secretArguments(w *workload) []string {
	var out []string
	for _, c := range containers(w) {
		args := kinds.CommandLine(c.raw)
		for i, a := range args {
			if !strings.HasPrefix(a, "-") || !strings.Contains(a, "secret") {
				continue
			}
			if _, value, ok := strings.Cut(a, "="); ok {
				out = append(out, value[strings.LastIndex(value, "/")+1:])
			} else if i+1 < len(args) {
				out = append(out, args[i+1])
			}
		}
	}
	return out
}
