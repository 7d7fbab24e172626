package kinds

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
)

// Controller is a program of a product that runs in the cluster.
type Controller struct {
	// Name is how messages call it. The default is the name of the product.
	Name string `json:"name"`
	// Images are patterns for the last elements of the repositories of its images.
	Images []string `json:"images"`
	// Names, Label and Flags let a drill recognize it under another image. Names are values of the usual
	// labels for the name of an application, and Label is a key. A container needs one flag of each list.
	Names []string   `json:"names"`
	Label string     `json:"label"`
	Flags [][]string `json:"flags"`

	// Handles are the kinds that it reconciles. With Required, lint reports them if it does not run.
	Handles  Patterns `json:"handles"`
	Required bool     `json:"required"`
	// InstallsCRDs are the API groups that it registers when it starts.
	InstallsCRDs []string `json:"installsCRDs"`
	// Creates are the objects that it creates when it starts.
	Creates []Creation `json:"creates"`
	// CreatesNoOthers is true if it creates no other Secrets and ConfigMaps for the pods of manifests, although it has the right.
	CreatesNoOthers bool `json:"createsNoOthers"`
	// NeedsAtStart is a feature that it enables only if a CRD exists when it starts.
	NeedsAtStart *Feature `json:"needsAtStart"`

	// DNS is set if it publishes the host names of Services, Ingresses and Gateways.
	DNS *Publisher `json:"dns"`
	// InitializesNodes is true if nodes wait for it. As an add-on of the cluster path it then runs in a drill, if
	// it leaves the real cluster alone.
	InitializesNodes bool `json:"initializesNodes"`
	// PodNetwork is true if it gives pods their network, or installs what does.
	PodNetwork bool `json:"podNetwork"`

	// UsesNodeNetwork is true if it has hostNetwork only to serve its own cluster, so that a drill can run it.
	UsesNodeNetwork bool `json:"usesNodeNetwork"`
	// Drill is what a drill does with it, and Why the reason. Without Drill, it counts as any other workload.
	Drill DrillAction `json:"drill"`
	Why   string      `json:"why"`
}

// Publisher has the settings of a controller that writes DNS records.
type Publisher struct {
	// Owner is its ID. It leaves the records of other owners alone.
	Owner Flag `json:"owner"`
	// Interval is the longest time until it acts on a change.
	Interval Flag `json:"interval"`
	// It deletes records only if Policy has the value Deletes.
	Policy  Flag   `json:"policy"`
	Deletes string `json:"deletes"`
}

// Flag is a flag of a program, and the environment variable that can take its place.
type Flag struct {
	Name    string `json:"name"`
	Env     string `json:"env"`
	Default string `json:"default"`
}

// CommandLine returns the command and the arguments of a container.
func CommandLine(container map[string]any) []string {
	return append(nested.Strings(container, "command"), nested.Strings(container, "args")...)
}

// In returns the value of the flag for a container.
func (f Flag) In(container map[string]any) string {
	args := CommandLine(container)
	for i, arg := range args {
		if value, found := strings.CutPrefix(arg, f.Name+"="); found {
			return value
		} else if arg == f.Name && i+1 < len(args) {
			return args[i+1]
		}
	}
	for _, variable := range nested.Maps(container, "env") {
		if variable["name"] == f.Env {
			return nested.String(variable, "value")
		}
	}
	return f.Default
}

// PublisherIn returns the controller that writes DNS records in a workload, and its container; nil if there is none.
func PublisherIn(workload map[string]any) (*Controller, map[string]any) {
	for _, c := range Controllers() {
		if c.DNS == nil {
			continue
		}
		for _, container := range Path("spec.template.spec.containers").Maps(workload) {
			if c.HasContainer(container) {
				return c, container
			}
		}
	}
	return nil, nil
}

// DrillAction is what a drill does with a controller.
type DrillAction string

const (
	// Stop gives it no pods.
	Stop DrillAction = "Stop"
	// RemoveCredentials runs it without cloud credentials.
	RemoveCredentials DrillAction = "RemoveCredentials"
	// Run leaves it unchanged, because the cluster needs it.
	Run DrillAction = "Run"
	// RunWithEgress also lets it connect to any destination.
	RunWithEgress DrillAction = "RunWithEgress"
)

// drillActions has the strictest action first.
var drillActions = []DrillAction{Stop, RemoveCredentials, Run, RunWithEgress, ""}

// Feature needs the CRD of a kind. An object uses it if Field has Value.
type Feature struct {
	CRD   string `json:"crd"`
	Kind  string `json:"kind"`
	Field Path   `json:"field"`
	Value string `json:"value"`
}

// GroupKind returns the kind that the CRD defines.
func (f *Feature) GroupKind() schema.GroupKind {
	_, group, _ := strings.Cut(f.CRD, ".")
	return schema.GroupKind{Group: group, Kind: f.Kind}
}

// UsedBy reports whether an object needs the feature.
func (f *Feature) UsedBy(u *unstructured.Unstructured) bool {
	return slices.Contains(f.Field.Strings(u.Object), f.Value)
}

// HasImage reports whether an image is one of the controller.
func (c *Controller) HasImage(image string) bool {
	image, _ = text.CutTag(image)
	elements := strings.Split(image, "/")
	return slices.ContainsFunc(c.Images, func(pattern string) bool {
		first := len(elements) - 1 - strings.Count(pattern, "/")
		return first >= 0 && glob(pattern, strings.Join(elements[first:], "/"))
	})
}

// RunsIn reports whether a workload has an image of the controller in spec.template.
func (c *Controller) RunsIn(u *unstructured.Unstructured) bool {
	return slices.ContainsFunc(Path("spec.template.spec.containers.image").Strings(u.Object), c.HasImage)
}

// nameLabels are labels that contain the name of an application.
var nameLabels = []string{"app.kubernetes.io/name", "app.kubernetes.io/part-of", "app.kubernetes.io/component", "app", "k8s-app", "name"}

// HasLabels reports whether the labels of a workload or pod are those of the controller.
func (c *Controller) HasLabels(labels map[string]string) bool {
	_, labeled := labels[c.Label]
	return labeled && c.Label != "" || slices.ContainsFunc(nameLabels, func(key string) bool { return slices.Contains(c.Names, labels[key]) })
}

// HasContainer reports whether a container has an image or the flags of the controller.
func (c *Controller) HasContainer(container map[string]any) bool {
	missing := func(flags []string) bool {
		return !slices.ContainsFunc(CommandLine(container), func(arg string) bool {
			name, _, _ := strings.Cut(arg, "=")
			return slices.Contains(flags, name)
		})
	}
	return c.HasImage(nested.String(container, "image")) || len(c.Flags) > 0 && !slices.ContainsFunc(c.Flags, missing)
}
