package argocd

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/strategicpatch"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/internal/defect"
	"github.com/refloat-dev/refloat/internal/nested"
	words "github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
)

// applicationSet contains the fields of an ApplicationSet that affect its Applications.
type applicationSet struct {
	Spec struct {
		GoTemplate        bool             `json:"goTemplate"`
		GoTemplateOptions []string         `json:"goTemplateOptions"`
		Generators        []map[string]any `json:"generators"`
		Template          map[string]any   `json:"template"`
		TemplatePatch     string           `json:"templatePatch"`
		SyncPolicy        struct {
			PreserveResourcesOnDeletion bool `json:"preserveResourcesOnDeletion"`
		} `json:"syncPolicy"`
		Strategy struct {
			Type        string `json:"type"`
			RollingSync struct {
				Steps []struct {
					MatchExpressions []requirement `json:"matchExpressions"`
				} `json:"steps"`
			} `json:"rollingSync"`
		} `json:"strategy"`
	} `json:"spec"`
}

// Generated is the result of expanding one ApplicationSet.
type Generated struct {
	// Applications have the location of the ApplicationSet as their origin. Refloat expands them
	// but never applies them, because the ApplicationSet controller creates and owns them.
	Applications []manifests.Object
	// After lists the dependencies of Applications that wait for others.
	After map[manifests.ID][]manifests.Dependency
	// LeftOut lists the generators that were not expanded, with reasons.
	LeftOut []string
	// Cause is the error of the first of them.
	Cause    error
	Warnings []string
}

// ApplicationSet expands one ApplicationSet.
func (e *Expander) ApplicationSet(ctx context.Context, o manifests.Object) (*Generated, error) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	limit := newDeadline(e.options.limits.Time, func() {
		cancel(fmt.Errorf("takes longer than %s: generate fewer Applications", words.Duration(e.options.limits.Time)))
	})
	defer limit.timer.Stop()
	s := &set{Expander: e, ctx: ctx, object: o, out: &Generated{After: map[manifests.ID][]manifests.Dependency{}}, names: map[string]bool{}}
	if err := decode(o, &s.definition); err != nil {
		return nil, err
	}
	d, err := dialectOf(s.definition.Spec.GoTemplateOptions)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", where(o), err)
	}
	s.templates = newTemplater(ctx, s.definition.Spec.GoTemplate, d, e.options.limits)
	s.templates.deadline = limit
	for i, g := range s.definition.Spec.Generators {
		if err := s.generator(i, g); err != nil {
			return nil, fmt.Errorf("%s: spec.generators[%d]: %w", where(o), i, err)
		}
	}
	if len(s.out.Applications) == 0 && len(s.out.LeftOut) == 0 {
		s.warn("generates no Applications")
	}
	s.rollingSync()
	return s.out, nil
}

// set is the state of one call of ApplicationSet.
type set struct {
	*Expander
	ctx        context.Context
	object     manifests.Object
	definition applicationSet
	templates  *templater
	names      map[string]bool
	out        *Generated
}

func (s *set) warn(format string, args ...any) {
	s.out.Warnings = append(s.out.Warnings, where(s.object)+": "+fmt.Sprintf(format, args...))
}

// params is one set of parameters.
type params = map[string]any

// generator adds the Applications of one generator.
func (s *set) generator(i int, g map[string]any) error {
	all, err := s.generate(g, 0)
	if reason := reasonOf(err); reason != "" {
		s.out.LeftOut = append(s.out.LeftOut, fmt.Sprintf("spec.generators[%d]: %s", i, reason))
		s.out.Cause = cmp.Or(s.out.Cause, err)
		return nil
	}
	if err != nil {
		return err
	}
	template := s.definition.Spec.Template
	if own := templateOf(g); own != nil {
		template = filled(own, template)
	}
	for _, p := range all {
		app, err := s.application(template, p)
		if err != nil {
			return err
		}
		if err := s.checkCount(len(s.out.Applications) + 1); err != nil {
			return err
		}
		s.out.Applications = append(s.out.Applications, app)
	}
	return nil
}

// templateOf returns the generator's own template; nil if it has none.
func templateOf(g map[string]any) map[string]any {
	for key, value := range g {
		if body, ok := value.(map[string]any); ok && key != "selector" {
			if t, ok := body["template"].(map[string]any); ok {
				return t
			}
		}
	}
	return nil
}

// application fills one set of parameters into the template.
func (s *set) application(template map[string]any, p params) (manifests.Object, error) {
	fill, err := s.templates.prepare(p, template, s.definition.Spec.TemplatePatch)
	if err != nil {
		return manifests.Object{}, err
	}
	tree, err := mapTexts(template, fill)
	if err != nil {
		return manifests.Object{}, fmt.Errorf("spec.template: %w", err)
	}
	app, _ := tree.(map[string]any)
	preserve := s.definition.Spec.SyncPolicy.PreserveResourcesOnDeletion
	if metadata := asParams(app["metadata"]); metadata != nil && empty(metadata["finalizers"]) && !preserve {
		metadata["finalizers"] = []any{"resources-finalizer.argocd.argoproj.io"}
	}
	if patch := s.definition.Spec.TemplatePatch; patch != "" {
		if app, err = applyPatch(app, patch, fill); err != nil {
			return manifests.Object{}, fmt.Errorf("spec.templatePatch: %w", err)
		}
	}
	metadata := nested.Map(app, "metadata")
	name := nested.String(metadata, "name")
	switch {
	case name == "":
		return manifests.Object{}, errors.New("spec.template.metadata.name is empty")
	case strings.Contains(name, "{{"):
		return manifests.Object{}, fmt.Errorf("the name %q has a parameter that no generator sets", cut(name))
	case s.names[name]:
		return manifests.Object{}, fmt.Errorf("two Applications get the name %q: add a parameter that makes the name unique", cut(name))
	}
	s.names[name] = true

	// Build the Application as the ApplicationSet controller would. The conversion to JSON and back
	// gives the values the same types as in other objects.
	text, err := json.Marshal(map[string]any{
		"apiVersion": Group + "/v1alpha1", "kind": KindApplication, "metadata": metadata, "spec": app["spec"],
	})
	if err != nil {
		return manifests.Object{}, errors.New("spec.template cannot be written as JSON")
	}
	u := &unstructured.Unstructured{}
	if err := u.UnmarshalJSON(text); err != nil {
		return manifests.Object{}, errors.New("spec.template is not a valid object: check metadata and spec")
	}
	u.SetNamespace(s.object.GetNamespace())
	return manifests.Object{
		Unstructured: u, Origin: s.object.Origin,
		Rules: &manifests.Rules{Manager: Manager, Write: manifests.WriteNever, HealthIgnored: true},
	}, nil
}

// applyPatch merges spec.templatePatch into an Application. It cannot change the project.
func applyPatch(app map[string]any, patch string, fill filler) (map[string]any, error) {
	text, err := fill(patch)
	if err != nil {
		return nil, err
	}
	var parsed map[string]any
	if err := yaml.Unmarshal([]byte(text), &parsed); err != nil {
		return nil, fmt.Errorf("not a YAML mapping: %s", defect.YAML(err.Error()))
	}
	project := nested.String(app, "spec", "project")
	switch app, err = strategicpatch.StrategicMergeMapPatchUsingLookupPatchMeta(app, parsed, patchedField("")); {
	case errors.Is(err, errPatchedValues):
		return nil, err
	case err != nil, unstructured.SetNestedField(app, project, "spec", "project") != nil: // these errors quote values
		return nil, errors.New("cannot be merged into the template: check its $patch directives and the types of its fields")
	}
	return app, nil
}

// rollingSync makes the Applications of each step wait for those of the previous step.
func (s *set) rollingSync() {
	strategy := s.definition.Spec.Strategy
	if strategy.Type != "RollingSync" {
		return
	}
	steps := make([][]manifests.Object, len(strategy.RollingSync.Steps))
	unmatched := 0
	for _, app := range s.out.Applications {
		at := -1
		for i, step := range strategy.RollingSync.Steps {
			if matchesAll(step.MatchExpressions, app.GetLabels()) {
				at = i
			}
		}
		if at < 0 {
			unmatched++
			continue
		}
		steps[at] = append(steps[at], app)
		app.Object["operation"] = map[string]any{"sync": map[string]any{}} // the controller starts the sync in this way
	}
	if unmatched > 0 {
		s.warn("%d of its Applications match no step of the rolling sync, so Argo CD will not sync them automatically", unmatched)
	}
	var before []manifests.Dependency
	for i, apps := range steps {
		if len(before)*len(apps) > mostDependencies {
			s.warn("step %d of the rolling sync has too many Applications, so it does not wait for the previous step", i+1)
			before = nil
		}
		var here []manifests.Dependency
		for _, app := range apps {
			if len(before) > 0 {
				s.out.After[app.ID()] = before
			}
			here = append(here, manifests.Dependency{
				Unit:   UnitName(app),
				Reason: fmt.Sprintf("step %d of the rolling sync of %s", i+1, UnitName(s.object)),
			})
		}
		if len(here) > 0 {
			before = here
		}
	}
}
