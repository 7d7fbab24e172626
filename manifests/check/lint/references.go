package lint

import (
	"cmp"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	workloads "github.com/refloat-dev/refloat/manifests/kinds/workload"
	"github.com/refloat-dev/refloat/manifests/render"
)

// reference is a dependency of an object on another object.
type reference struct {
	from *item
	to   manifests.ID
	// key is a key of a Secret or ConfigMap. Empty means the whole object.
	key string
	// how describes the use. It completes a sentence that starts with the object, for example
	// "mounts it as volume x".
	how string
	// optional references may be missing.
	optional bool
	// soft references are not needed for the object to run, but some function is missing
	// without them.
	soft bool
	// running is true if only the controller of the object uses the reference.
	running bool
	// input is true if Flux cannot render the object's unit without it.
	input bool
	// guessed is true if the controller of the object may create what it refers to.
	guessed bool
	// declared is true if the file of a product describes the reference. It can be to any kind.
	declared bool
}

type reader struct {
	from *item
	out  *[]reference
}

func (r reader) add(gk schema.GroupKind, namespace, name, how string, options ...func(*reference)) {
	if name == "" || strings.ContainsAny(name, "${}") || strings.HasPrefix(name, render.Ciphertext) {
		return // the name is encrypted, or contains a variable that is not replaced yet
	}
	ref := reference{from: r.from, how: how, to: manifests.NewID(gk, namespace, name)}
	for _, o := range options {
		o(&ref)
	}
	*r.out = append(*r.out, ref)
}

func (r reader) local(gk schema.GroupKind, name, how string, options ...func(*reference)) {
	r.add(gk, r.from.ID.Namespace, name, how, options...)
}

func soft(r *reference) { r.soft = true }

func running(r *reference) { r.running = true }

func input(r *reference) { r.input = true }

func optionally(v bool) func(*reference) { return func(r *reference) { r.optional = v } }

func entry(key string) func(*reference) { return func(r *reference) { r.key = key } }

// readReferences returns the references of all objects, in the order of the items.
func (s *state) readReferences() []reference {
	var out []reference
	for _, w := range s.workloads {
		known := len(out)
		podReferences(w, reader{w.Item, &out})
		if !plainPods(w.Item) {
			for i := range out[known:] {
				out[known+i].guessed = true
			}
		}
	}
	for _, it := range s.Items {
		r := reader{it, &out}
		if read := readers[it.ID.GroupKind()]; read != nil {
			read(r)
		}
		for _, need := range it.Facts().Needs {
			for _, id := range need.IDs(it.Raw, it.ID.Namespace) {
				r.add(id.GroupKind(), id.Namespace, id.Name, need.How, func(added *reference) {
					added.declared, added.soft = true, need.Credential
				})
			}
		}
		if path := it.Facts().ScaleTarget; path != "" {
			r.target(nested.Map(it.Raw, path.Fields()...))
		}
		if namespace, reads := s.credentialsOf(it); reads {
			r.credentials(it.Spec, "spec", namespace)
		}
		gitopsReferences(r)
	}
	return out
}

// readers contains the functions for the kinds without pods.
var readers = map[schema.GroupKind]func(reader){
	index.ServiceAccount:     accountReferences,
	index.Claim:              func(r reader) { r.storage(r.from.Raw, "it claims storage of") },
	index.Ingress:            ingressReferences,
	index.Application:        projectReference,
	index.ApplicationSet:     projectReference,
	gatewayKind:              gatewayReferences,
	index.RoleBinding:        bindingReferences,
	index.ClusterRoleBinding: bindingReferences,
	{Group: "autoscaling.k8s.io", Kind: "VerticalPodAutoscaler"}: func(r reader) { r.target(nested.Map(r.from.Spec, "targetRef")) },
}

func podReferences(w *workload, r reader) {
	for _, ref := range workloads.References(w.Pod) {
		if ref.Use == workloads.Account && ref.Name == "default" {
			continue
		}
		for _, key := range append([]string{""}, ref.Keys...) {
			r.add(ref.Kind, ref.Namespace(w.ID.Namespace), ref.Name, describeUse(ref), optionally(ref.Optional), entry(key),
				func(added *reference) { added.soft = ref.Use == workloads.ImagePull })
		}
	}
	if w.Is(index.StatefulSet) {
		for _, t := range nested.Maps(w.Spec, "volumeClaimTemplates") {
			r.storage(t, "its claim template "+nested.String(t, "metadata", "name")+" claims storage of")
		}
	}
}

// describeUse returns the start of a sentence that ends with the object.
func describeUse(ref workloads.Reference) string {
	container := strings.TrimSpace("container " + ref.In) // Knative does not require a name
	switch ref.Use {
	case workloads.Account:
		return "its pods run as"
	case workloads.Priority:
		return "its pods have the priority of"
	case workloads.Runtime:
		return "its pods run with"
	case workloads.ImagePull:
		return "its images are pulled with"
	case workloads.Device:
		return "its pods get their devices from"
	case workloads.Storage:
		return "its volume " + ref.In + " claims storage of"
	case workloads.Environment:
		return container + " takes its environment from"
	case workloads.Variable:
		return container + " reads variable " + ref.Variable + " from"
	}
	return "its volume " + ref.In + " mounts"
}

func (r reader) storage(claim map[string]any, how string) {
	class, _ := builtin.ClaimClass(claim)
	r.add(index.StorageClass, "", class, how)
}

func accountReferences(r reader) {
	for _, s := range nested.Maps(r.from.Raw, "imagePullSecrets") {
		r.local(index.Secret, nested.String(s, "name"), "pods that run as it pull images with", soft)
	}
	for _, s := range nested.Maps(r.from.Raw, "secrets") {
		r.local(index.Secret, nested.String(s, "name"), "pods that run as it may mount", soft)
	}
}

func ingressReferences(r reader) {
	r.add(index.IngressClass, "", nested.String(r.from.Spec, "ingressClassName"), "its class is")
	for _, t := range nested.Maps(r.from.Spec, "tls") {
		r.local(index.Secret, nested.String(t, "secretName"), "it answers TLS with", soft)
	}
}

func gatewayReferences(r reader) {
	r.add(index.GatewayClass, "", nested.String(r.from.Spec, "gatewayClassName"), "its class is")
	for _, l := range nested.Maps(r.from.Spec, "listeners") {
		for _, c := range nested.Maps(l, "tls", "certificateRefs") {
			if kind := cmp.Or(nested.String(c, "kind"), "Secret"); kind == "Secret" && nested.String(c, "group") == "" {
				r.add(index.Secret, cmp.Or(nested.String(c, "namespace"), r.from.ID.Namespace), nested.String(c, "name"),
					"its listener "+nested.String(l, "name")+" answers TLS with", soft)
			}
		}
	}
}

func bindingReferences(r reader) {
	role := r.from.Role()
	r.add(role.GroupKind(), role.Namespace, role.Name, "it grants")
}

// target adds the target of an autoscaler if it is a workload with replicas.
func (r reader) target(ref map[string]any) {
	kind := cmp.Or(nested.String(ref, "kind"), "Deployment")
	group, _, _ := strings.Cut(cmp.Or(nested.String(ref, "apiVersion"), "apps/v1"), "/")
	gk := schema.GroupKind{Group: group, Kind: kind}
	if gk.Group == "v1" {
		gk.Group = ""
	}
	if _, ok := workloads.Path(gk); ok {
		r.local(gk, nested.String(ref, "name"), "it scales")
	}
}
