package manifests

import "time"

// Unit is a part of the repository that is rendered on its own: a state path, or the source of
// a Flux or Argo CD object. Object.Origin contains the unit that rendered the object.
type Unit struct {
	// Name is unique in a rendering. It is the state path or the declaring object, for example
	// "Kustomization flux-system/apps".
	Name string `json:"name"`
	// Definition is the object that declares the unit. It is zero for a state path. It belongs
	// to the unit that rendered it. It is applied after the objects that it declares, because
	// it hands them over to Flux or Argo CD.
	Definition ID `json:"definition,omitzero"`
	// Origin is the origin of the definition.
	Origin Origin `json:"origin,omitzero"`
	// After lists the units that must be ready before any object of this unit is applied.
	After []Dependency `json:"after,omitempty"`
	// Ready defines when the units that depend on this one can start.
	Ready Readiness `json:"ready,omitzero"`
	// First lists objects that another, later unit renders but that are applied at the start of
	// this unit. The definition of the later unit cannot be read without them.
	First []ID `json:"first,omitempty"`
	// Input is a Secret or ConfigMap that the unit needs for its rendering, and that exists only when
	// the cluster runs.
	Input ID `json:"input,omitzero"`
	// Outline has the objects of such a unit, as far as they are known without the Input.
	Outline []ID `json:"outline,omitempty"`
	// LeftToArgoCD delegates an Application, although it was rendered.
	LeftToArgoCD bool `json:"-"`
}

// Delegated reports whether the tool of its definition renders and applies the unit. Refloat creates only
// its namespaces. It is ready when its definition is.
func (u Unit) Delegated() bool { return u.LeftToArgoCD || u.Input != ID{} }

// Maker says why a definition applies nothing to the next cluster besides the rendered objects. It is empty for a
// definition that is left to Flux or Argo CD.
type Maker string

const (
	// Expanded means that all its objects are rendered.
	Expanded Maker = "Expanded"
	// Suspended means that the commit suspends it. What Refloat suspends for a run does not count.
	Suspended Maker = "Suspended"
)

// Dependency is a dependency on another unit.
type Dependency struct {
	// Unit is the name of the other unit.
	Unit string `json:"unit"`
	// Reason completes the phrase "after <unit>", for example "spec.dependsOn".
	Reason string `json:"reason"`
}

// ReasonIn returns the reason for use outside of the unit that has the dependency. If it is only a field, it gets
// the name of that unit.
func (d Dependency) ReasonIn(unit string) string {
	if d.Reason == "spec.dependsOn" || d.Reason == "spec.steps" {
		return d.Reason + " of " + unit
	}
	return d.Reason
}

// Readiness defines when a unit is ready. All its objects must have been accepted in any case.
type Readiness struct {
	// All requires all objects of the unit to be healthy.
	All bool `json:"all,omitempty"`
	// Objects must be healthy. Any unit can have rendered them.
	Objects []ID `json:"objects,omitempty"`
}

// Rules override the defaults for one object: server-side apply, the common health rules, and
// verification of all rendered fields. They come from annotations and from the definition of
// the unit, and do not depend on the GitOps tool.
type Rules struct {
	// Manager is the field manager that applies the object. It matches the tool that later owns
	// the object, so that the tool can take over without conflicts. Empty means FieldManager.
	Manager string `json:"manager,omitempty"`
	// Phase and Wave set the position of the object in its unit. A phase starts when the
	// previous phase is healthy. The same applies to the waves of a phase.
	Phase Phase `json:"phase,omitempty"`
	Wave  int   `json:"wave,omitempty"`
	// NotAwaited objects need not be healthy before the next phase or wave starts.
	NotAwaited bool `json:"notAwaited,omitempty"`
	// Hook is set for objects that run once and can be deleted afterwards.
	Hook *Hook `json:"hook,omitempty"`
	// Write defines how the object is written.
	Write WriteRule `json:"write,omitempty"`
	// ClientSide is true if the tool writes the object without server-side apply and without strict validation. The API server
	// then drops unknown fields. It says nothing about how Refloat writes.
	ClientSide bool `json:"-"`
	// Optional objects can fail. The failure is reported and does not block the run.
	Optional bool `json:"optional,omitempty"`
	// HealthIgnored objects count as healthy when the API server accepts them.
	HealthIgnored bool `json:"healthIgnored,omitempty"`
	// Health replaces the common health rules for this object.
	Health *HealthCheck `json:"health,omitempty"`
	// Timeout limits how long the object can take to become ready. 0 means the timeout of the
	// plan.
	Timeout time.Duration `json:"timeout,omitempty"`
	// SelfHealed is true if the tool undoes changes to the object at once, and no annotation on it can stop that.
	SelfHealed bool `json:"selfHealed,omitempty"`
	// Ignore lists fields that are not verified.
	Ignore []IgnoredFields `json:"ignore,omitempty"`
}

// Phase is a phase of a unit, as in Argo CD and Helm.
type Phase int

const (
	// PhaseBefore contains PreSync and pre-install hooks.
	PhaseBefore Phase = -1
	// PhaseMain contains all objects that are not hooks.
	PhaseMain Phase = 0
	// PhaseAfter contains PostSync and post-install hooks.
	PhaseAfter Phase = 1
)

// Hook defines when an object that runs once is deleted.
type Hook struct {
	// DeleteSucceeded and DeleteFailed delete the object after it succeeds or fails.
	DeleteSucceeded bool `json:"deleteSucceeded,omitempty"`
	DeleteFailed    bool `json:"deleteFailed,omitempty"`
	// NamedByRun is true if Refloat chose the name. The tool gives the hook another one in each sync.
	NamedByRun bool `json:"namedByRun,omitempty"`
}

// WriteRule defines how an object is written.
type WriteRule string

const (
	// WriteApply uses server-side apply. This is the default.
	WriteApply WriteRule = ""
	// WriteCreate creates the object and does not change an existing one.
	WriteCreate WriteRule = "Create"
	// WriteNever lists the object but does not apply or verify it.
	WriteNever WriteRule = "Never"
)

// HealthCheck is a health rule from the repository. Either Lua or the expressions are set.
type HealthCheck struct {
	// From describes where the rule is defined. It is shown to users.
	From string `json:"from,omitempty"`
	// At is that place, if the rule has not been compiled yet.
	At Origin `json:"-"`
	// Lua is a script in the format of Argo CD's resource.customizations.
	Lua string `json:"lua,omitempty"`
	// Current, InProgress and Failed are CEL expressions in the format of Flux's
	// healthCheckExprs.
	Current    string `json:"current,omitempty"`
	InProgress string `json:"inProgress,omitempty"`
	Failed     string `json:"failed,omitempty"`
}

// IgnoredFields are fields of an object that can differ from the rendered ones.
type IgnoredFields struct {
	// From describes the rule. It is shown with each object that the rule exempts.
	From string `json:"from"`
	// At is as in HealthCheck.
	At Origin `json:"-"`
	// Pointers are JSON pointers (RFC 6901).
	Pointers []string `json:"pointers,omitempty"`
	// JQ contains path expressions in the format of Argo CD's jqPathExpressions.
	JQ []string `json:"jq,omitempty"`
	// Managers lists field managers. All fields that they own are ignored.
	Managers []string `json:"managers,omitempty"`
}

// NoSync is part of the warning about units whose tool the manifests do not install. A report has that fact only as a note.
const NoSync = "the new cluster will not sync from Git"
