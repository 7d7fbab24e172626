// Package images lists the container images that rendered manifests need, and asks registries
// whether a node could pull them. It downloads no layers.
package images

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/kinds/openshift"
	"github.com/refloat-dev/refloat/manifests/kinds/workload"
)

// Input contains the rendered manifests.
type Input struct {
	Objects []manifests.Object
	Units   []manifests.Unit
	// OpaqueSecrets are the bootstrap Secrets whose values the rendering did not have.
	OpaqueSecrets []manifests.ID
	// Secrets contains the data of the other bootstrap Secrets. Only Check needs it.
	Secrets map[manifests.ID]map[string][]byte
}

// Use is a place where an object names an image.
type Use struct {
	Object manifests.ID     `json:"object"`
	Origin manifests.Origin `json:"origin,omitzero"`
	// In is the part of the object, such as "container web" or "volume models".
	In string `json:"in"`
	// Image is the name as it is written.
	Image string `json:"-"`
	// Replaced says what sets the real image in the cluster. Image is then only a placeholder.
	Replaced string `json:"-"`
	// Caveat says why a node may get another name than Image.
	Caveat string `json:"-"`
	// Dispensable says why a cluster comes up without the image.
	Dispensable string `json:"-"`

	// pod is the spec of the pod, and part the container or the source of the volume.
	pod, part map[string]any
}

// List returns the uses of images in the objects that a run applies, in the order of the objects.
func List(in Input) []Use { return valuesOf(in).uses(in.Objects) }

func (v values) uses(objects []manifests.Object) (all []Use) {
	for _, o := range objects {
		if o.Unstructured == nil || o.NeverWritten() {
			continue
		}
		_, plain := workload.Path(o.GroupKind())
		for _, u := range usesIn(o.Unstructured) {
			if u.Image == "" && !plain {
				continue // the controller has a default
			}
			u.Object, u.Origin, u.Dispensable = o.ID(), o.Origin, Dispensable(o)
			u.Replaced, u.Caveat = replaced(o.Unstructured, u), v.caveat(u)
			all = append(all, u)
		}
	}
	return all
}

// Dispensable returns why a cluster comes up without the pods of an object; empty if it needs them.
func Dispensable(o manifests.Object) string {
	spec := nested.Map(o.Object, "spec")
	switch {
	case nested.Int(spec, 1, "replicas") == 0:
		return "it has no replicas now"
	case nested.Bool(spec, "suspend"):
		return "it is suspended now"
	case o.EffectiveRules().Optional:
		return "the object is optional"
	case o.EffectiveRules().HealthIgnored:
		return "its health is ignored"
	case o.GroupKind() == schema.GroupKind{Group: "batch", Kind: "CronJob"}:
		return "a run does not wait for its Jobs"
	}
	return ""
}

func usesIn(o *unstructured.Unstructured) (all []Use) {
	if name := kinds.Of(o.GroupVersionKind().GroupKind()).Image; name != "" {
		spec := nested.Map(o.Object, "spec")
		return append(usesInPod(spec), Use{In: "spec." + name, Image: nested.String(spec, name), pod: spec, part: spec})
	}
	for _, template := range workload.Templates(o) {
		all = append(all, usesInPod(nested.Map(template, "spec"))...)
	}
	return all
}

const inVolume = "volume "

func usesInPod(pod map[string]any) (all []Use) {
	for _, c := range append(workload.Containers(pod), nested.Maps(pod, "ephemeralContainers")...) {
		in := strings.TrimSpace("container " + nested.String(c, "name")) // Knative does not require a name
		all = append(all, Use{In: in, Image: nested.String(c, "image"), pod: pod, part: c})
	}
	for _, v := range nested.Maps(pod, "volumes") {
		if source := nested.Map(v, "image"); source != nil {
			all = append(all, Use{In: inVolume + nested.String(v, "name"), Image: nested.String(source, "reference"), pod: pod, part: source})
		}
	}
	return all
}

// replaced returns what sets the image of a use in the cluster; empty if nothing is known to.
func replaced(o *unstructured.Unstructured, u Use) string {
	switch injector := kinds.ImageInjector(u.Image); {
	case injector != nil:
		return injector.Name + "'s webhook sets the image"
	case openshift.Triggered(o, nested.String(u.part, "name")):
		return "an OpenShift trigger sets the image"
	}
	return ""
}

// values contains the objects by ID, and knows which inputs of the rendering were not read.
type values struct {
	objects       map[manifests.ID]manifests.Object
	definitions   map[string]manifests.ID
	opaqueSecrets []manifests.ID
	// substitutes is true if a Flux Kustomization replaces variables.
	substitutes bool
}

func valuesOf(in Input) values {
	v := values{objects: map[manifests.ID]manifests.Object{}, definitions: map[string]manifests.ID{}, opaqueSecrets: in.OpaqueSecrets}
	for _, o := range in.Objects {
		if o.Unstructured != nil {
			id := o.ID()
			v.objects[id] = o
			v.substitutes = v.substitutes || id.GroupKind() == index.FluxKustomization && nested.Field(o.Object, "spec", "postBuild") != nil
		}
	}
	for _, u := range in.Units {
		v.definitions[u.Name] = u.Definition
	}
	return v
}

// caveat returns why a node may get another name; empty if the name is final. A rendering without
// keys leaves encrypted values out, or puts a word in their place.
func (v values) caveat(u Use) string {
	if strings.HasPrefix(u.Image, "ENC[") {
		return "the name is encrypted"
	}
	if valid(u.Image) && !strings.Contains(u.Image, manifests.Encrypted) {
		return ""
	}
	if input, ok := v.unreadInput(u.Origin.Unit); ok {
		return "the name may depend on values of " + input.String() + ", which were not read"
	}
	switch {
	case valid(u.Image):
		return ""
	case v.substitutes && strings.Contains(u.Image, "${") && v.definitions[u.Origin.Unit] == manifests.ID{}:
		return "a Flux Kustomization may replace the variable"
	case !workload.Known(u.Object.GroupKind()) || u.Object.Kind == "PodTemplate":
		return "a controller may complete the name"
	}
	return ""
}

// UnreadInputs returns a function that tells which object with unknown values a unit depends on, if any.
func UnreadInputs(in Input) func(unit string) (manifests.ID, bool) { return valuesOf(in).unreadInput }

// unreadInput returns an object with unknown values that a unit, or a unit above it, depends on.
func (v values) unreadInput(unit string) (manifests.ID, bool) {
	for range len(v.definitions) { // a unit can contain its own definition
		definition, ok := v.objects[v.definitions[unit]]
		if !ok {
			break
		}
		inputs := []manifests.ID{definition.ID()}
		substitutions := nested.Maps(definition.Object, "spec", "postBuild", "substituteFrom")
		for _, from := range append(substitutions, nested.Maps(definition.Object, "spec", "valuesFrom")...) {
			id := manifests.ID{
				Kind:      cmp.Or(nested.String(from, "kind"), "ConfigMap"),
				Namespace: definition.GetNamespace(),
				Name:      nested.String(from, "name"),
			}
			inputs = append(inputs, id)
		}
		for _, id := range inputs {
			if o, ok := v.objects[id]; ok && manifests.HasSOPSData(o.Object) || !ok && slices.Contains(v.opaqueSecrets, id) {
				return id, true
			}
		}
		unit = definition.Origin.Unit
	}
	return manifests.ID{}, false
}
