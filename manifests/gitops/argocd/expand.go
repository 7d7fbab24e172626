package argocd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
)

// InCluster is the API server address that Argo CD uses for the cluster that it runs on.
const InCluster = "https://kubernetes.default.svc"

// inClusterName is the name of that cluster.
const inClusterName = "in-cluster"

// Options configure an expansion.
type Options struct {
	// Clusters are the names and API servers of the rebuilt cluster. If empty, it is the cluster
	// that Argo CD runs on.
	Clusters []ClusterName
	// Sync has patterns for the names of Applications without automated sync that count as synced by a user.
	Sync []string
	// Assume reads an OCI source as a chart, and builds what a plugin for kustomize with Helm would build.
	Assume bool
	// Scope reports whether a kind is namespaced. Unknown kinds count as namespaced.
	Scope func(schema.GroupKind) (namespaced, known bool)
	// limits are lowered by tests.
	limits limits
}

// ClusterName identifies a cluster in Argo CD by name, by API server, or by both.
type ClusterName struct{ Name, Server string }

// Local is the cluster that Argo CD runs on.
var Local = ClusterName{Name: inClusterName, Server: InCluster}

// limits limit the cost of one ApplicationSet. Zero values mean the defaults.
type limits struct {
	// Applications limits the Applications of one ApplicationSet, and its parameter sets. Default
	// 10,000.
	Applications int
	// TemplateBytes limits the output of a template. Default 1 MiB.
	TemplateBytes int
	// Memory limits the memory of Go templates, in bytes. Default 1 GiB.
	Memory int64
	// Time limits the CPU time of the Go templates of one ApplicationSet, and separately the
	// wall-clock time of all else, such as reading repositories. Default 30 s.
	Time time.Duration
}

const (
	// maxOutputBytes limits the output of all templates of one ApplicationSet together.
	maxOutputBytes = 64 << 20
	// maxFileBytes limits the size of files with values or parameters.
	maxFileBytes = 10 << 20
	// maxFiles limits how many files of one repository are examined.
	maxFiles = 100_000
)

func (l limits) withDefaults() limits {
	l.Applications = cmp.Or(l.Applications, 10_000)
	l.TemplateBytes = cmp.Or(l.TemplateBytes, 1<<20)
	l.Memory = cmp.Or(l.Memory, 1<<30)
	l.Time = cmp.Or(l.Time, 30*time.Second)
	return l
}

// Expander expands Applications and ApplicationSets.
type Expander struct {
	renderer Renderer
	settings *Settings
	options  Options
}

// NewExpander returns an Expander with the settings of one Argo CD.
func NewExpander(renderer Renderer, settings *Settings, o Options) *Expander {
	o.limits = o.limits.withDefaults()
	return &Expander{renderer: renderer, settings: settings, options: o}
}

// Expansion is the result of expanding one Application.
type Expansion struct {
	// Unit is nil if the Application was left out.
	Unit    *manifests.Unit
	Objects []manifests.Object
	// Namespace is created for the objects; nil without CreateNamespace. It is dropped if any unit
	// renders the same namespace: see Namespaces.
	Namespace *manifests.Object
	// Revisions has the commit or the chart version of each source with objects.
	Revisions []string
	// HasWindow is true if a sync window of its project applies to the Application.
	HasWindow bool
	// InCluster is true if the destination is the cluster that Argo CD runs on.
	InCluster bool
	// LeftOut is the reason why the Application was not expanded; "" if it was.
	LeftOut string
	// Cause is the underlying error, if a Renderer returned one.
	Cause error
	// OnPurpose is true if the definition itself disables its expansion.
	OnPurpose bool
	// Elsewhere is the other cluster that the Application deploys to; "" if it was not left out for
	// this reason.
	Elsewhere string
	Warnings  []manifests.Problem
}

// UnitName returns the name of the unit of a definition.
func UnitName(o manifests.Object) string {
	return fmt.Sprintf("%s %s/%s", o.GetKind(), o.GetNamespace(), o.GetName())
}

// leftOut is the error for a definition that is left out.
type leftOut struct {
	err       error
	onPurpose bool
	elsewhere string
}

func (l *leftOut) Error() string { return l.err.Error() }
func (l *leftOut) Unwrap() error { return l.err }

func leaveOut(format string, args ...any) error {
	return &leftOut{err: fmt.Errorf(format, args...)}
}

// reasonOf returns why an error leaves a definition out; "" if the error ends the rendering.
func reasonOf(err error) string {
	var l *leftOut
	switch {
	case errors.As(err, &l):
		return l.err.Error()
	case errors.Is(err, ErrUnavailable):
		return err.Error()
	}
	return ""
}

// Application expands one Application. Its unit waits for after, which Gates returned for the
// definition.
func (e *Expander) Application(ctx context.Context, o manifests.Object, after []manifests.Dependency) (*Expansion, error) {
	x := &expansion{Expander: e, object: o, unit: UnitName(o)}
	if err := decode(o, &x.app); err != nil {
		return nil, err
	}
	if err := x.render(ctx); err != nil {
		if reason := reasonOf(err); reason != "" {
			out := &Expansion{LeftOut: reason, Cause: err, Warnings: x.warnings}
			if l := (*leftOut)(nil); errors.As(err, &l) {
				out.OnPurpose, out.Elsewhere = l.onPurpose, l.elsewhere
			}
			return out, nil
		}
		return nil, fmt.Errorf("%s: %w", where(o), err)
	}
	return &Expansion{
		Unit: &manifests.Unit{
			Name: x.unit, Definition: o.ID(), Origin: o.Origin,
			After: slices.Clone(after), Ready: manifests.Readiness{All: true},
		},
		Objects: x.objects, Namespace: x.namespace(), Revisions: x.revisions, HasWindow: x.hasWindow, Warnings: x.warnings,
		InCluster: Local.meets(ClusterName{Name: x.app.Spec.Destination.Name, Server: x.app.Spec.Destination.Server}),
	}, nil
}

// expansion is the state of one call of Application.
type expansion struct {
	*Expander
	object    manifests.Object
	unit      string
	app       application
	objects   []manifests.Object
	revisions []string
	warnings  []manifests.Problem
	// leftToUser is true if a Job or hook waits for a manual sync.
	leftToUser bool
	hasWindow  bool
}

func (x *expansion) warn(format string, args ...any) {
	x.warnings = append(x.warnings, manifests.Warningf("%s: %s", where(x.object), fmt.Sprintf(format, args...)))
}

// render sets objects to the finished objects of all sources.
func (x *expansion) render(ctx context.Context) error {
	if x.app.Metadata.Name == "" {
		return errors.New("metadata.name is missing")
	}
	if strings.EqualFold(x.app.Metadata.Annotations[annotationSkipReconcile], "true") {
		return &leftOut{err: errors.New("disabled by annotation " + annotationSkipReconcile), onPurpose: true}
	}
	if err := x.checkDestination(); err != nil {
		return err
	}
	x.checkProject()
	for _, field := range unknownFields(x.object) {
		x.warn("%s is not supported and is ignored", cut(field))
	}
	if err := x.sources(ctx); err != nil {
		return err
	}
	return x.finish()
}

// instance returns the name by which Argo CD identifies the Application. It includes the namespace
// if that is not the namespace of Argo CD.
func (x *expansion) instance() string {
	ns := x.app.Metadata.Namespace
	if ns == "" || ns == x.settings.controllerNamespace() {
		return x.app.Metadata.Name
	}
	return ns + "_" + x.app.Metadata.Name
}
