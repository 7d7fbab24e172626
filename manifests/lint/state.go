package lint

import (
	"cmp"
	"path"
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// item is an object with fields that are read repeatedly.
type item struct {
	manifests.Object
	id          manifests.ID
	gvk         schema.GroupVersionKind
	raw, spec   map[string]any
	annotations map[string]string
	labels      map[string]string
}

// is reports whether the object has this kind, in any version.
func (it *item) is(gk schema.GroupKind) bool { return it.id.GroupKind() == gk }

// facts returns what the files of products say about the kind.
func (it *item) facts() *kinds.Facts { return kinds.Of(it.id.GroupKind()) }

// text returns the first string at a path; empty if there is none.
func (it *item) text(p kinds.Path) string { return cmp.Or(p.Strings(it.raw)...) }

// in returns the ID of an object in the same namespace.
func (it *item) in(gk schema.GroupKind, name string) manifests.ID {
	return manifests.NewID(gk, it.id.Namespace, name)
}

// definition describes a kind that an object of the repository defines.
type definition struct {
	by         *item
	namespaced bool
	served     []string
}

// state contains the rendered objects with indexes.
type state struct {
	items            []*item
	byID             map[manifests.ID]*item
	byKind           map[schema.GroupKind][]*item
	twice            [][2]*item
	definitions      map[schema.GroupKind]definition
	aggregated       map[schema.GroupVersion]bool
	known            map[schema.GroupKind]bool
	workloads        []*workload
	inNamespace      map[string][]*workload
	refs             []reference
	bootstrapSecrets map[manifests.ID]bool
	produced         *products
	// opaque objects contain other objects that were not rendered.
	opaque []*item
	// definedAt contains the origin of each unit's definition.
	definedAt map[string]manifests.Origin
}

var (
	definitionKind     = schema.GroupKind{Group: "apiextensions.k8s.io", Kind: "CustomResourceDefinition"}
	apiServiceKind     = schema.GroupKind{Group: "apiregistration.k8s.io", Kind: "APIService"}
	mutatingKind       = schema.GroupKind{Group: "admissionregistration.k8s.io", Kind: "MutatingWebhookConfiguration"}
	validatingKind     = schema.GroupKind{Group: "admissionregistration.k8s.io", Kind: "ValidatingWebhookConfiguration"}
	namespaceKind      = schema.GroupKind{Kind: "Namespace"}
	secretKind         = schema.GroupKind{Kind: "Secret"}
	configMapKind      = schema.GroupKind{Kind: "ConfigMap"}
	serviceKind        = schema.GroupKind{Kind: "Service"}
	endpointsKind      = schema.GroupKind{Kind: "Endpoints"}
	sliceKind          = schema.GroupKind{Group: "discovery.k8s.io", Kind: "EndpointSlice"}
	accountKind        = schema.GroupKind{Kind: "ServiceAccount"}
	claimKind          = schema.GroupKind{Kind: "PersistentVolumeClaim"}
	quotaKind          = schema.GroupKind{Kind: "ResourceQuota"}
	limitRangeKind     = schema.GroupKind{Kind: "LimitRange"}
	storageClassKind   = schema.GroupKind{Group: "storage.k8s.io", Kind: "StorageClass"}
	priorityClassKind  = schema.GroupKind{Group: "scheduling.k8s.io", Kind: "PriorityClass"}
	runtimeClassKind   = schema.GroupKind{Group: "node.k8s.io", Kind: "RuntimeClass"}
	ingressClassKind   = schema.GroupKind{Group: "networking.k8s.io", Kind: "IngressClass"}
	gatewayClassKind   = schema.GroupKind{Group: "gateway.networking.k8s.io", Kind: "GatewayClass"}
	gatewayKind        = schema.GroupKind{Group: "gateway.networking.k8s.io", Kind: "Gateway"}
	ingressKind        = schema.GroupKind{Group: "networking.k8s.io", Kind: "Ingress"}
	networkPolicyKind  = schema.GroupKind{Group: "networking.k8s.io", Kind: "NetworkPolicy"}
	statefulSetKind    = schema.GroupKind{Group: "apps", Kind: "StatefulSet"}
	jobKind            = schema.GroupKind{Group: "batch", Kind: "Job"}
	roleKind           = schema.GroupKind{Group: rbacGroup, Kind: "Role"}
	clusterRoleKind    = schema.GroupKind{Group: rbacGroup, Kind: "ClusterRole"}
	roleBindingKind    = schema.GroupKind{Group: rbacGroup, Kind: "RoleBinding"}
	clusterBindingKind = schema.GroupKind{Group: rbacGroup, Kind: "ClusterRoleBinding"}
	helmReleaseKind    = schema.GroupKind{Group: "helm.toolkit.fluxcd.io", Kind: "HelmRelease"}
	fluxKind           = schema.GroupKind{Group: "kustomize.toolkit.fluxcd.io", Kind: "Kustomization"}
	fluxInstanceKind   = schema.GroupKind{Group: "fluxcd.controlplane.io", Kind: "FluxInstance"}
	applicationKind    = schema.GroupKind{Group: "argoproj.io", Kind: "Application"}
	applicationSetKind = schema.GroupKind{Group: "argoproj.io", Kind: "ApplicationSet"}
	projectKind        = schema.GroupKind{Group: "argoproj.io", Kind: "AppProject"}
)

const rbacGroup = "rbac.authorization.k8s.io"

// index sorts the objects, so that the result does not depend on the input order.
func index(in Input) *state {
	s := &state{
		byID: map[manifests.ID]*item{}, byKind: map[schema.GroupKind][]*item{},
		definitions: map[schema.GroupKind]definition{}, aggregated: map[schema.GroupVersion]bool{},
		known: in.KnownKinds, inNamespace: map[string][]*workload{}, bootstrapSecrets: map[manifests.ID]bool{},
	}
	for _, o := range in.Objects {
		if o.Unstructured == nil || o.GetKind() == "" || o.GetName() == "" {
			continue // rendering reports these objects
		}
		if o.NeverWritten() && o.Rules.Hook != nil {
			continue // a new cluster has neither this hook nor what it creates
		}
		s.items = append(s.items, &item{
			Object: o, id: o.ID(), gvk: o.GroupVersionKind(), raw: o.Unstructured.Object,
			spec: nested.Map(o.Unstructured.Object, "spec"), annotations: o.GetAnnotations(), labels: o.GetLabels(),
		})
	}
	slices.SortStableFunc(s.items, func(a, b *item) int {
		return cmp.Or(a.id.Compare(b.id), strings.Compare(a.Origin.File, b.Origin.File), cmp.Compare(a.Origin.Line, b.Origin.Line))
	})
	s.items = slices.DeleteFunc(s.items, func(it *item) bool { return !s.add(it) })
	for _, secret := range in.BootstrapSecrets {
		s.bootstrapSecrets[secret] = true
	}
	s.findOpaque(in.Units, in.Faults)
	s.findWorkloads()
	s.refs = s.readReferences()
	s.produced = s.findProducts(in)
	return s
}

// add reports whether the object is the first with its ID.
func (s *state) add(it *item) bool {
	if first := s.byID[it.id]; first != nil {
		if !reflect.DeepEqual(first.raw, it.raw) {
			s.twice = append(s.twice, [2]*item{first, it})
		}
		return false
	}
	s.byID[it.id] = it
	s.byKind[it.id.GroupKind()] = append(s.byKind[it.id.GroupKind()], it)
	for _, k := range kinds.DefinedBy(it.Unstructured) {
		if _, taken := s.definitions[k.GroupKind]; taken {
			continue
		}
		s.definitions[k.GroupKind] = definition{by: it, namespaced: k.Namespaced, served: k.Versions}
	}
	switch it.id.GroupKind() {
	case definitionKind:
		s.define(it)
	case apiServiceKind:
		if nested.Field(it.spec, "service") != nil {
			s.aggregated[schema.GroupVersion{Group: nested.String(it.spec, "group"), Version: nested.String(it.spec, "version")}] = true
		}
	}
	return true
}

func (s *state) define(it *item) {
	d := definition{by: it, namespaced: nested.String(it.spec, "scope") == "Namespaced"}
	for _, v := range nested.Maps(it.spec, "versions") {
		if nested.Bool(v, "served") {
			d.served = append(d.served, nested.String(v, "name"))
		}
	}
	s.definitions[schema.GroupKind{Group: nested.String(it.spec, "group"), Kind: nested.String(it.spec, "names", "kind")}] = d
}

// find returns an object, or nil if it does not exist.
func (s *state) find(gk schema.GroupKind, namespace, name string) *item {
	return s.byID[manifests.NewID(gk, namespace, name)]
}

// target returns the object that a reference points to, or nil. kustomize can add a namespace
// to cluster-scoped objects of unknown kinds. API servers drop it, so the namespace is ignored
// then.
func (s *state) target(id manifests.ID) *item {
	if it := s.byID[id]; it != nil || id.Namespace != "" {
		return it
	}
	for _, it := range s.byKind[id.GroupKind()] {
		if it.id.Name == id.Name {
			return it
		}
	}
	return nil
}

// findOpaque finds Flux, Argo CD and Helm objects whose content was not rendered, and directories
// with a chart that could not be read.
func (s *state) findOpaque(units []manifests.Unit, faults []Fault) {
	expanded := map[manifests.ID]bool{}
	s.definedAt = map[string]manifests.Origin{}
	for _, u := range units {
		expanded[u.Definition], s.definedAt[u.Name] = !u.Delegated(), u.Origin
	}
	for _, gk := range []schema.GroupKind{helmReleaseKind, fluxKind, applicationKind, applicationSetKind} {
		for _, it := range s.byKind[gk] {
			if !expanded[it.id] {
				s.opaque = append(s.opaque, it)
			}
		}
	}
	for _, it := range s.items {
		if it.facts().Release != nil {
			s.opaque = append(s.opaque, it)
		}
	}
	for _, f := range faults {
		if (f.Rule == NotChecked || f.Hides) && f.File != "" {
			id := manifests.ID{Kind: "Path", Name: f.File}
			if f.Chart {
				id.Kind = "Chart"
			}
			s.opaque = append(s.opaque, &item{id: id})
		}
	}
}

// opaqueWith returns the objects that were not rendered and meet a condition; nil if there are none.
func (s *state) opaqueWith(condition func(*item) bool) (found []*item) {
	for _, it := range s.opaque {
		if condition(it) {
			found = append(found, it)
		}
	}
	return found
}

// brings returns the objects that were not rendered and could contain an object in the namespace.
// An empty namespace means a cluster-scoped object. It skips the objects in but, because an
// object cannot provide its own dependencies.
func (s *state) brings(namespace string, but ...*item) []*item {
	return s.opaqueWith(func(it *item) bool {
		targets := it.targets()
		return !slices.Contains(but, it) && (namespace == "" || len(targets) == 0 || slices.Contains(targets, namespace))
	})
}

// likeliest returns only the candidates with this name, if there are any.
func likeliest(candidates []*item, name string) []*item {
	if same := slices.DeleteFunc(slices.Clone(candidates), func(it *item) bool { return it.id.Name != name }); len(same) > 0 {
		return same
	}
	return candidates
}

// cannotContain returns objects that cannot contain the given one. A Helm chart does not contain
// the Flux objects that it needs to be installed.
func (s *state) cannotContain(to manifests.ID) []*item {
	if !flux.Owns(to.GroupKind()) {
		return nil
	}
	return slices.Clone(s.byKind[helmReleaseKind])
}

// targets returns the namespaces that the object can install to. An empty list means all
// namespaces.
func (it *item) targets() []string {
	if it.is(helmReleaseKind) {
		return []string{cmp.Or(nested.String(it.spec, "targetNamespace"), it.id.Namespace)}
	}
	if r := it.facts().Release; r != nil {
		return []string{cmp.Or(it.text(r.Namespace), it.id.Namespace)}
	}
	return nil
}

// tool returns the domain of an API group, which the groups of one tool share: fluxcd.io for
// helm.toolkit.fluxcd.io.
func tool(group string) string {
	parts := strings.Split(group, ".")
	return strings.Join(parts[max(0, len(parts)-2):], ".")
}

// definedBy returns the objects that were not rendered and could define the kinds of an API group.
// It skips objects of the tool that owns the group, because they need these kinds themselves.
func (s *state) definedBy(group string) []*item {
	t := tool(group)
	project := strings.TrimSuffix(group, path.Ext(group)) // cert-manager for acme.cert-manager.io
	project = project[strings.LastIndex(project, ".")+1:]
	// The other projects of Argo share the API group of Argo CD.
	ofArgo := group == applicationKind.Group
	return likeliest(s.opaqueWith(func(it *item) bool { return t == "" || ofArgo || t != tool(it.id.Group) }), project)
}

// createdBy returns the objects that were not rendered and could create a namespace. It skips
// objects in that namespace.
func (s *state) createdBy(namespace string) []*item {
	return s.opaqueWith(func(it *item) bool { return it.id.Namespace != namespace })
}
