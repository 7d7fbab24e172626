package argocd

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/releases"
	"github.com/refloat-dev/refloat/manifests/index"
)

// These are the ways in which Argo CD marks the objects of an Application.
const (
	trackAnnotation = "annotation"
	trackLabel      = "label"
	trackBoth       = "annotation+label"
)

// SettingsName is the name of the ConfigMap with most settings.
const SettingsName = "argocd-cm"

// parametersName is the name of the ConfigMap with the options of Argo CD's processes.
const parametersName = "argocd-cmd-params-cm"

// Settings are the settings of Argo CD that affect what it renders. The zero value contains the
// defaults.
type Settings struct {
	// Namespace is the namespace of Argo CD; "" means argocd.
	Namespace string
	// Release is the release of Argo CD; "" means the newest.
	Release releases.Version
	// TrackingMethod is how Argo CD marks objects; "" means by annotation.
	TrackingMethod string
	// InstanceLabelKey is the label for tracking by label.
	InstanceLabelKey string
	// InstallationID is written next to the tracking annotation.
	InstallationID string
	// EnableHelm is true if the build options of kustomize allow charts.
	EnableHelm bool
	// Clusters come from the cluster Secrets.
	Clusters []Cluster
	// ApplicationHealth is true if there is a health check for Applications. Only then do the sync
	// waves of Applications wait for their objects.
	ApplicationHealth bool
	// pathGlobs is true if the patterns of git files match segment by segment.
	pathGlobs bool
	// hiddenDirectories is true if git directories include names that start with a dot.
	hiddenDirectories bool
	noJsonnet         bool
	health            []healthRule
	ignore            []ignoreRule
	exclusions        []resourceFilter
	inclusions        []resourceFilter
	selectors         []resourceFilter
	projects          []*project
}

// Cluster is a cluster that Argo CD knows. It contains only the parts of the Secret that generators
// may use.
type Cluster struct {
	ClusterName
	Project             string
	Labels, Annotations map[string]string
}

func (s *Settings) controllerNamespace() string { return cmp.Or(s.Namespace, "argocd") }

// InstanceLabel returns InstanceLabelKey or its default.
func (s *Settings) InstanceLabel() string {
	return cmp.Or(s.InstanceLabelKey, "app.kubernetes.io/instance")
}

func (s *Settings) project(name string) *project {
	for _, p := range s.projects {
		if p.Metadata.Name == name {
			return p
		}
	}
	return nil
}

// Health returns the health check of the repository for a kind; nil if there is none. A check for
// the exact kind wins over a pattern.
func (s *Settings) Health(gk schema.GroupKind) *manifests.HealthCheck {
	for _, r := range s.health {
		if r.matches(gk) {
			return &manifests.HealthCheck{From: r.from, At: r.at, Lua: r.lua}
		}
	}
	return nil
}

// Ignored returns the fields of an object that Argo CD never compares.
func (s *Settings) Ignored(id manifests.ID) []manifests.IgnoredFields { return ignored(s.ignore, id) }

// ReadSettings finds the settings of Argo CD among the rendered objects and the bootstrap
// Secrets. Settings that cannot be read cause a warning, because Argo CD ignores them too.
func ReadSettings(objects []manifests.Object) (*Settings, []string) {
	r := &settingsReader{settings: &Settings{}}
	for _, o := range objects {
		r.object(o)
	}
	slices.SortFunc(r.settings.Clusters, func(a, b Cluster) int {
		return cmp.Or(strings.Compare(a.Name, b.Name), strings.Compare(a.Server, b.Server))
	})
	r.settings.Clusters = slices.CompactFunc(r.settings.Clusters, func(a, b Cluster) bool { return a.ClusterName == b.ClusterName })
	return r.settings, r.warnings
}

// settingsReader is the state of one call of ReadSettings.
type settingsReader struct {
	settings *Settings
	found    *manifests.Object
	warnings []string
}

// object reads one object that may contain settings.
func (r *settingsReader) object(o manifests.Object) {
	id := o.ID()
	switch gk := id.GroupKind(); {
	case gk == index.AppProject:
		p := &project{}
		if err := decode(o, p); err != nil {
			r.warnings = append(r.warnings, err.Error())
			return
		}
		r.settings.projects = append(r.settings.projects, p)
	case gk == index.Secret:
		if o.GetLabels()["argocd.argoproj.io/secret-type"] == "cluster" {
			r.cluster(o)
		}
	case gk != index.ConfigMap:
	case id.Name == SettingsName:
		r.configMap(o)
	case id.Name == parametersName:
		r.settings.pathGlobs = data(o)["applicationsetcontroller.enable.new.git.file.globbing"] == "true"
		r.settings.hiddenDirectories = data(o)["reposerver.include.hidden.directories"] == "true"
	}
}

func (r *settingsReader) warn(o manifests.Object, format string, args ...any) {
	r.warnings = append(r.warnings, where(o)+": "+fmt.Sprintf(format, args...))
}

// data returns the data of a ConfigMap.
func data(o manifests.Object) map[string]string {
	return nested.StringMap(o.Object, "data")
}

func (r *settingsReader) configMap(o manifests.Object) {
	if r.found != nil {
		if r.found.ID() != o.ID() {
			r.warn(o, "a second %s is ignored; the one at %s is used", SettingsName, r.found.Origin)
		}
		return
	}
	r.found = &o
	s, values := r.settings, data(o)
	s.Namespace = o.GetNamespace()
	s.InstanceLabelKey = values["application.instanceLabelKey"]
	s.InstallationID = values["installationID"]
	switch method := values["application.resourceTrackingMethod"]; method {
	case "", trackAnnotation, trackLabel, trackBoth:
		s.TrackingMethod = method
	default:
		r.warn(o, "unknown application.resourceTrackingMethod %q; annotation is used", cut(method))
	}
	s.noJsonnet = values["jsonnet.enable"] != "" && values["jsonnet.enable"] != "true"
	r.buildOptions(o, values)
	s.exclusions = r.filters(o, "resource.exclusions", values)
	s.inclusions = r.filters(o, "resource.inclusions", values)
	s.selectors = r.filters(o, "resource.selectors", values)
	r.customizations(o, values)
}

// buildOptions reads the build options of kustomize. It includes the options of single versions,
// because Argo CD uses them for Applications that set the version.
func (r *settingsReader) buildOptions(o manifests.Object, values map[string]string) {
	words := strings.Fields(strings.ReplaceAll(values["kustomize.buildOptions"], "=", " "))
	for i := 0; i < len(words); i++ {
		switch words[i] {
		case "--enable-helm":
			r.settings.EnableHelm = true
		case "--load-restrictor", "--load_restrictor":
			i++ // skip its value: a build may always read the whole repository
		default:
			r.warn(o, "kustomize.buildOptions: %q is not supported and is ignored", cut(words[i]))
		}
	}
}

// resourceFilter is an entry in the lists of included or excluded resources.
type resourceFilter struct {
	APIGroups []string `json:"apiGroups"`
	Kinds     []string `json:"kinds"`
	Clusters  []string `json:"clusters"`
	// Selector is a label selector, only in resource.selectors.
	Selector string `json:"selector"`
}

func (r *settingsReader) filters(o manifests.Object, key string, values map[string]string) []resourceFilter {
	var all []resourceFilter
	if err := yaml.Unmarshal([]byte(values[key]), &all); err != nil {
		r.warn(o, "%s is ignored: it is not a list of apiGroups, kinds and clusters", key)
		return nil
	}
	return all
}

func (f resourceFilter) matches(id manifests.ID, d destination) bool {
	in := func(patterns []string, texts ...string) bool {
		return len(patterns) == 0 || anyGlob(patterns, texts...)
	}
	servers := []string{d.Server}
	if d.Name == inClusterName || d.Server == "" {
		servers = append(servers, InCluster)
	}
	return in(f.APIGroups, id.Group) && in(f.Kinds, id.Kind) && in(f.Clusters, servers...)
}

// unwatched reports whether Argo CD ignores the kind with any settings.
func unwatched(id manifests.ID) bool {
	return id.Group == "events.k8s.io" ||
		id.Group == "metrics.k8s.io" ||
		id.Group == "" && id.Kind == "Event" ||
		id.Group == "coordination.k8s.io" && id.Kind == "Lease"
}

// ignores returns why Argo CD does not apply an object; "" if it does.
func (s *Settings) ignores(o manifests.Object, d destination) string {
	id := o.ID()
	matches := func(f resourceFilter) bool { return f.matches(id, d) }
	forCluster := func(f resourceFilter) bool { return matches(resourceFilter{Clusters: f.Clusters}) }
	rejects := func(f resourceFilter) bool {
		selector, err := labels.Parse(f.Selector)
		return err == nil && matches(f) && !selector.Matches(labels.Set(o.GetLabels()))
	}
	switch {
	case unwatched(id):
		return "Argo CD never applies its kind"
	case slices.ContainsFunc(s.exclusions, matches),
		slices.ContainsFunc(s.inclusions, forCluster) && !slices.ContainsFunc(s.inclusions, matches):
		return "resource.exclusions or resource.inclusions of argocd-cm exclude its kind"
	case slices.ContainsFunc(s.selectors, rejects) && s.Release.Has(releases.ArgoSelectors):
		return "its labels do not match resource.selectors of argocd-cm"
	}
	return ""
}

// cluster reads the name and the address from a cluster Secret, but not the credentials.
func (r *settingsReader) cluster(o manifests.Object) {
	data := o.SecretData()
	c := Cluster{
		Name: data["name"], Server: data["server"], Project: data["project"],
		Labels: o.GetLabels(), Annotations: o.GetAnnotations(),
	}
	if c.Name == "" && c.Server == "" {
		r.warn(o, "the cluster Secret has no readable name or server, so generators ignore it")
		return
	}
	r.settings.Clusters = append(r.settings.Clusters, c)
}
