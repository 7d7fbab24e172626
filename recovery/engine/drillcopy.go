package engine

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/drill"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

// drillCopy puts all that reaches the cluster of a drill through the rules: the workloads, and the add-ons in the
// cluster path.
type drillCopy struct {
	drill.Options
	sources []template.Source
	files   []template.AddOnFile
	// name and liveName are those of the drill's cluster and the real one. moved is the result of template.MovedEndpoints.
	name, liveName string
	moved          map[string]string
	// labels are those of the drill's Cluster. foreign are the shared objects that select it.
	labels  labels.Set
	foreign []template.Source
}

func newCopy(cluster *ClusterPath, liveName string, o drill.Options) *drillCopy {
	c := &drillCopy{
		Options:  o,
		sources:  cluster.Objects,
		files:    template.AddOnFiles(cluster.Objects),
		liveName: liveName,
		moved:    template.MovedEndpoints(cluster.Live, cluster.Objects),
	}
	c.LiveServers = slices.Sorted(maps.Keys(c.moved))
	for _, src := range c.sources {
		c.Elsewhere = append(c.Elsewhere, manifests.IDOf(src.Object))
		if src.Object.GetKind() == "Cluster" {
			c.name, c.labels = src.Object.GetName(), src.Object.GetLabels()
		}
	}
	for _, src := range cluster.Live {
		if c.selectedBy(src.Object) != "" || template.IsShared(src.Object) && c.selector(src.Object) != "" {
			c.foreign, c.Elsewhere = append(c.foreign, src), append(c.Elsewhere, manifests.IDOf(src.Object))
		}
	}
	for _, f := range c.files {
		for _, u := range f.Objects {
			c.Elsewhere = append(c.Elsewhere, manifests.IDOf(u))
		}
	}
	return c
}

// drill returns the workloads of the drill, and changes the add-ons in place.
func (c *drillCopy) drill(state *gitops.Result) (*drill.Result, error) {
	c.Elsewhere = append(c.Elsewhere, state.OnlyRead...)
	result, err := drill.Apply(state.Objects, state.Units, c.Options)
	if err != nil {
		return nil, err
	}
	if refusals := append(c.moveEndpoints(result), c.checkSources(result)...); len(refusals) > 0 {
		return nil, refusals
	}
	return result, c.addOns(result)
}

// moveEndpoints gives the objects the drill's own API server. A network plugin without kube-proxy has that address.
func (c *drillCopy) moveEndpoints(r *drill.Result) (refusals manifests.Problems) {
	for _, host := range c.LiveServers {
		for i, o := range r.Objects {
			if o.GetLabels()[keys.LabelDrill] != "" || c.Keeps(o.ID()) || !template.Mentions(o.Unstructured, host) {
				continue
			}
			own := o.DeepCopy()
			patch := template.Patch{From: host, To: c.moved[host], Selects: func(*unstructured.Unstructured) bool { return true }}
			if patch.To == "" || patch.Apply([]template.Source{{Object: own}}) != nil {
				refusals = append(refusals, drill.Uncovered(o.ID(), o.Origin, "has "+host+", the address of the real API server", drill.Omit))
				continue
			}
			r.Objects[i].Unstructured = own
			r.Changes = append(r.Changes, drill.Change{
				Object: o.ID(),
				Origin: o.Origin.String(),
				Rule:   "APIServer",
				Change: "has " + patch.To + " instead of " + host,
				Why:    "that is the real API server",
			})
		}
	}
	return refusals
}

// checkSources asks for consent to what the cluster path does outside of the drill, and no rule can change.
func (c *drillCopy) checkSources(r *drill.Result) (refusals manifests.Problems) {
	for _, src := range slices.Concat(c.sources, c.foreign) {
		id, why := manifests.IDOf(src.Object), ""
		if where, resource := template.Borrowed(src); where != "" {
			why = fmt.Sprintf("uses the existing resource %s (%s), which the provider changes and does not restore", resource, where)
		}
		if chart := nested.String(src.Object.Object, "spec", "chartName"); chart != "" && !c.needsChart(chart, src.Object) {
			why = "installs chart " + chart + ", to which the rules of the drill cannot be applied"
		}
		if selector := c.selectedBy(src.Object); selector != "" {
			why = "selects the copy by its labels (" + selector + "), and installs what the rules of the drill do not reach"
		}
		switch {
		case why == "":
		case c.Keeps(id):
			r.Changes = append(r.Changes, drill.Change{
				Object: id,
				Origin: src.From,
				Rule:   "Allowed",
				Change: why,
				Why:    "set in spec.drill.overrides of the plan",
			})
		default:
			instead := fmt.Sprintf("change that in spec.drill.patches of the plan, "+
				"or add {group: %s, kind: %s, action: Keep} with a reason to spec.drill.overrides", id.Group, id.Kind)
			refusals = append(refusals, drill.Refusal(id, manifests.ParseOrigin(src.From), why, instead))
		}
	}
	return refusals
}

// needsChart reports whether a chart has a controller that would also run unchanged as a workload of the drill.
func (c *drillCopy) needsChart(chart string, proxy *unstructured.Unstructured) bool {
	for _, known := range kinds.Controllers() {
		if known.Drill != "" && (slices.Contains(known.Names, chart) || known.HasImage(chart)) {
			return known.Drill == kinds.Run || known.Drill == kinds.RunWithEgress || known.InitializesNodes && c.leavesLiveAlone(proxy)
		}
	}
	return false
}

// ownRoutes matches the settings with which a cloud controller manager changes no routes, or only those of its own cluster.
var ownRoutes = regexp.MustCompile(`(?i)configure-?cloud-?routes["']?[=:] *["']?false|\.Cluster\.metadata\.name`)

// leavesLiveAlone reports whether a cloud controller manager tells the drill from the real cluster. Its default name
// is the same in both.
func (c *drillCopy) leavesLiveAlone(u *unstructured.Unstructured) bool {
	settings, apart := []*unstructured.Unstructured{u}, false
	for _, f := range c.files {
		settings = append(settings, slices.DeleteFunc(slices.Clone(f.Objects), func(o *unstructured.Unstructured) bool {
			return o.GetKind() != "Secret" && o.GetKind() != "ConfigMap" || o.GetNamespace() != u.GetNamespace()
		})...)
	}
	for _, o := range settings {
		content := &unstructured.Unstructured{Object: maps.Clone(o.Object)}
		delete(content.Object, "metadata") // its own name can be that of the Cluster
		if template.Mentions(content, c.liveName) {
			return false
		}
		manifests.EachText(content, func(_ func() string, text string) {
			apart = apart || ownRoutes.MatchString(text) || strings.Contains(text, c.name)
		})
	}
	return apart
}

// addOns applies the rules to the files of ClusterResourceSets. Their network policies go into the same files,
// because Cluster API applies those before the run applies its own.
func (c *drillCopy) addOns(r *drill.Result) error {
	var objects []manifests.Object
	firstFile := map[string]string{}
	for i, f := range c.files {
		for _, u := range f.Objects {
			o := manifests.Object{Unstructured: u, Origin: manifests.ParseOrigin(f.From)}
			o.Origin.Unit = fmt.Sprint(i)
			objects = append(objects, o)
			firstFile[u.GetNamespace()] = cmp.Or(firstFile[u.GetNamespace()], o.Origin.Unit)
			if u.GetKind() == "Namespace" {
				firstFile[u.GetName()] = o.Origin.Unit
			}
		}
	}
	o := c.Options
	o.Restores, o.MayInitialize = nil, func(w manifests.Object) bool { return c.leavesLiveAlone(w.Unstructured) }
	drilled, err := drill.Apply(objects, nil, o)
	if err != nil {
		return err
	}
	for _, change := range drilled.Changes {
		if change.Origin != "" { // the guards are not counted as objects of the run
			r.Changes = append(r.Changes, change)
		}
	}
	return c.write(drilled.Objects, firstFile)
}

// write puts objects back into their files. firstFile has for each namespace the file that gets its policies.
func (c *drillCopy) write(objects []manifests.Object, firstFile map[string]string) error {
	policies, rest := map[string][]*unstructured.Unstructured{}, map[string][]*unstructured.Unstructured{}
	for _, o := range objects {
		if o.Origin.File != "" {
			rest[o.Origin.Unit] = append(rest[o.Origin.Unit], o.Unstructured)
		} else if file := firstFile[o.GetNamespace()]; o.GetNamespace() != "" {
			policies[file] = append(policies[file], o.Unstructured)
		}
	}
	for i, f := range c.files {
		now := append(policies[fmt.Sprint(i)], rest[fmt.Sprint(i)]...)
		isNew := func(u *unstructured.Unstructured) bool { return !slices.Contains(f.Objects, u) }
		if len(now) == len(f.Objects) && !slices.ContainsFunc(now, isNew) {
			continue
		}
		if err := f.Write(now); err != nil {
			return err
		}
	}
	return nil
}

// selectedBy is like selector, but only for objects outside of Cluster API, because we cannot tell what those install.
func (c *drillCopy) selectedBy(u *unstructured.Unstructured) string {
	if template.InClusterAPI(u.GroupVersionKind().Group) {
		return ""
	}
	return c.selector(u)
}

// selector returns the selectors with which an object selects the Cluster of the drill; empty if it does not.
func (c *drillCopy) selector(u *unstructured.Unstructured) string {
	var matching []string
	for _, fields := range nested.AllMaps(nested.Map(u.Object, "spec")) {
		for field := range fields {
			raw := nested.Map(fields, field)
			if raw == nil || !strings.HasSuffix(strings.ToLower(field), "clusterselector") {
				continue
			}
			// An empty selector matches all Clusters for the Helm add-on provider, and none for Sveltos.
			selector, valid := manifests.ParseSelector(raw)
			if valid && selector.Matches(c.labels) && (!selector.Empty() || template.InClusterAPI(u.GroupVersionKind().Group)) {
				matching = append(matching, cmp.Or(selector.String(), "all"))
			}
		}
	}
	slices.Sort(matching)
	return strings.Join(matching, "; ")
}
