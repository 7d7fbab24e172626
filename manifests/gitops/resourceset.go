package gitops

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"
	kjson "sigs.k8s.io/json"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/argocd"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/source/tree"
)

var (
	resourceSet   = schema.GroupKind{Group: operatorGroup, Kind: "ResourceSet"}
	inputProvider = schema.GroupKind{Group: operatorGroup, Kind: "ResourceSetInputProvider"}
)

const (
	// reconciles is the annotation that excludes an object.
	reconciles = operatorGroup + "/reconcile"
	// mostInputs limits the inputs of one ResourceSet.
	mostInputs = 10_000
	mostSteps  = 20
	// ownerName and ownerNamespace are the labels that name the ResourceSet of an object.
	ownerName      = "resourceset." + operatorGroup + "/name"
	ownerNamespace = "resourceset." + operatorGroup + "/namespace"
)

// resourceSetSpec contains the fields of a ResourceSet that create objects.
type resourceSetSpec struct {
	Inputs        []map[string]any `json:"inputs"`
	InputsFrom    []map[string]any `json:"inputsFrom"`
	InputStrategy *struct {
		Name string `json:"name"`
	} `json:"inputStrategy"`
	resourceStep
	Steps          []resourceStep `json:"steps"`
	CommonMetadata struct {
		Labels      map[string]string `json:"labels"`
		Annotations map[string]string `json:"annotations"`
	} `json:"commonMetadata"`
	DependsOn []struct {
		APIVersion string `json:"apiVersion"`
		Kind       string `json:"kind"`
		Namespace  string `json:"namespace"`
		Name       string `json:"name"`
		ReadyExpr  string `json:"readyExpr"`
	} `json:"dependsOn"`
	Wait bool `json:"wait"`
}

// resourceStep contains templates whose objects are applied together.
type resourceStep struct {
	Resources         []map[string]any `json:"resources"`
	ResourcesTemplate string           `json:"resourcesTemplate"`
}

// resourceSet fills in the templates of a ResourceSet with the inputs from the repository.
func (t operatorTool) resourceSet(ctx context.Context, def manifests.Object, s flux.State) (*declaration, error) {
	unit := unitName(def.ID())
	where := fmt.Sprintf("%s: %s", def.Origin, unit)
	if strings.EqualFold(def.GetAnnotations()[reconciles], "disabled") {
		return nil, &skippedError{OnPurpose: true, Err: fmt.Errorf("%s: disabled by annotation %s", where, reconciles)}
	}
	var spec resourceSetSpec
	text, err := json.Marshal(def.Object["spec"])
	if err == nil {
		err = kjson.UnmarshalCaseSensitivePreserveInts(text, &spec)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: spec cannot be read: %w", where, err)
	}
	inputs, err := spec.inputs(def, where, s)
	if err != nil {
		return nil, err
	}
	d := &declaration{}
	if err := t.steps(ctx, unit, spec, inputs, d); err != nil {
		return nil, fmt.Errorf("%s: %w", where, err)
	}
	d.Namespace, d.Ownership = def.GetNamespace(), []string{ownerName, ownerNamespace}
	d.Objects = spec.kept(def, unit, d.Objects)
	if err := t.copied(d.Objects, where, s); err != nil {
		return nil, err
	}
	d.Unit = manifests.Unit{Name: unit, Definition: def.ID(), Origin: def.Origin, Ready: manifests.Readiness{All: spec.Wait}}
	spec.order(def, where, d)
	return d, nil
}

// steps renders the templates. Each step is a wave, because it waits until the one before is ready.
func (t operatorTool) steps(ctx context.Context, unit string, spec resourceSetSpec, inputs []map[string]any, d *declaration) error {
	if len(spec.Steps) > mostSteps {
		return fmt.Errorf("spec.steps has %d entries; at most %d are allowed", len(spec.Steps), mostSteps)
	}
	for i, step := range append([]resourceStep{spec.resourceStep}, spec.Steps...) {
		field := "spec"
		if i > 0 {
			field = fmt.Sprintf("spec.steps[%d]", i-1)
		}
		files, names, err := step.filled(ctx, field, inputs)
		if err != nil {
			return err
		}
		rendered, err := render.Files(ctx, render.Target{Files: tree.Over(nil, files), Where: unit, Unit: unit}, names, t.render)
		if err != nil {
			return err
		}
		for _, o := range rendered.Objects {
			o.Rules = &manifests.Rules{Manager: operatorManager, Wave: i}
			d.Objects = append(d.Objects, o)
		}
		d.Warnings = append(d.Warnings, rendered.Warnings...)
	}
	return nil
}

// stepGates makes the units that a step defines wait until the steps before it are ready.
func stepGates(unit manifests.Unit, objects []manifests.Object) argocd.GateSet {
	set := argocd.GateSet{After: map[manifests.ID][]manifests.Dependency{}}
	var earlier []manifests.ID
	var after []manifests.Dependency
	for i, o := range objects {
		if i > 0 && o.Rules.Wave != objects[i-1].Rules.Wave {
			name := fmt.Sprintf("%s, step %d", unit.Name, objects[i-1].Rules.Wave)
			set.Units = append(set.Units, manifests.Unit{
				Name: name, Origin: unit.Origin, After: slices.Clone(unit.After), Ready: manifests.Readiness{Objects: slices.Clone(earlier)},
			})
			after = []manifests.Dependency{{Unit: name, Reason: "spec.steps"}}
		}
		set.After[o.ID()], earlier = after, append(earlier, o.ID())
	}
	return set
}

// inputs returns the inputs from the repository. If there are inputs from elsewhere, the
// ResourceSet is skipped and left to the operator.
func (spec resourceSetSpec) inputs(def manifests.Object, where string, s flux.State) ([]map[string]any, error) {
	leave := func(format string, args ...any) error {
		return &skippedError{Err: fmt.Errorf("%s: %w", where, fmt.Errorf(format, args...))}
	}
	if spec.InputStrategy != nil && spec.InputStrategy.Name != "" && spec.InputStrategy.Name != "Flatten" {
		return nil, leave("spec.inputStrategy %q is %w; use Flatten", spec.InputStrategy.Name, manifests.Unsupported)
	}
	var all []map[string]any
	for _, values := range spec.Inputs {
		all = append(all, provided(values, def))
	}
	for i, from := range spec.InputsFrom {
		name := nested.String(from, "name")
		id := manifests.NewID(inputProvider, def.GetNamespace(), name)
		provider, known := s.Get(id)
		var content map[string]any
		if known {
			content = nested.Map(provider.Object, "spec")
		}
		switch {
		case name == "":
			return nil, leave("spec.inputsFrom[%d] selects its providers by label, which is %w: write the inputs to spec.inputs",
				i, manifests.Unsupported)
		case !known:
			return nil, &notYetError{
				LeftToTool: true,
				Err:        fmt.Errorf("%s: spec.inputsFrom[%d] names %s, which is not in the repository", where, i, id),
			}
		case content["type"] != "Static":
			return nil, leave("spec.inputsFrom[%d] names %s, which gets its inputs from a service (%v): write them to spec.inputs",
				i, id, content["type"])
		}
		values := nested.Map(content, "defaultValues")
		all = append(all, provided(values, provider))
	}
	if len(all) > mostInputs {
		return nil, leave("spec.inputs has %d entries; at most %d are allowed", len(all), mostInputs)
	}
	if len(spec.Inputs)+len(spec.InputsFrom) == 0 {
		all = []map[string]any{{}} // templates without inputs are rendered once
	}
	return all, nil
}

// provided adds the object that the inputs come from, as the operator does.
func provided(values map[string]any, by manifests.Object) map[string]any {
	all := map[string]any{}
	maps.Copy(all, values)
	all["provider"] = map[string]any{
		"apiVersion": by.GetAPIVersion(),
		"kind":       by.GetKind(),
		"name":       by.GetName(),
		"namespace":  by.GetNamespace(),
	}
	return all
}

// filled returns the rendered templates as files, one for each set of inputs, and their names in
// order of precedence.
func (spec resourceStep) filled(
	ctx context.Context,
	at string,
	inputs []map[string]any,
) (files map[string][]byte, names []string, err error) {
	files = map[string][]byte{}
	texts := argocd.NewTexts(ctx, "<<", ">>", "inputs")
	add := func(field, template string) error {
		for i, values := range inputs {
			text, err := texts.Fill(template, values)
			if err != nil {
				return fmt.Errorf("%s with spec.inputs[%d]: %w", field, i, err)
			}
			name := fmt.Sprintf("%s with spec.inputs[%d].yaml", field, i)
			files[name] = []byte(text)
			names = append(names, name)
		}
		return nil
	}
	for i, r := range spec.Resources {
		text, err := yaml.Marshal(r)
		if err != nil {
			return nil, nil, fmt.Errorf("%s.resources[%d] cannot be written as YAML: %w", at, i, err)
		}
		if err := add(fmt.Sprintf("%s.resources[%d]", at, i), string(text)); err != nil {
			return nil, nil, err
		}
	}
	if spec.ResourcesTemplate == "" {
		return files, names, nil
	}
	return files, names, add(at+".resourcesTemplate", spec.ResourcesTemplate)
}

// kept removes excluded objects and duplicates. The first duplicate wins.
func (spec resourceSetSpec) kept(def manifests.Object, unit string, all []manifests.Object) []manifests.Object {
	seen := map[manifests.ID]bool{}
	var out []manifests.Object
	for _, o := range all {
		id := o.ID()
		if seen[id] || strings.EqualFold(o.GetAnnotations()[reconciles], "disabled") {
			continue
		}
		seen[id] = true
		render.SetMetadata(o, map[string]string{ownerName: def.GetName(), ownerNamespace: def.GetNamespace()}, nil)
		render.SetMetadata(o, spec.CommonMetadata.Labels, spec.CommonMetadata.Annotations)
		o.Origin = def.Origin.In(unit)
		out = append(out, o)
	}
	return out
}

// operatorManager is the field manager of objects from a ResourceSet.
const operatorManager = "flux-operator"

// order adds the dependencies of spec.dependsOn to the unit. It ignores CRDs, because they are
// always applied first.
func (spec resourceSetSpec) order(def manifests.Object, where string, d *declaration) {
	for i, dep := range spec.DependsOn {
		group, _, _ := strings.Cut(dep.APIVersion, "/")
		gk := schema.GroupKind{Group: group, Kind: dep.Kind}
		id := manifests.ID{Group: group, Kind: dep.Kind, Namespace: cmp.Or(dep.Namespace, def.GetNamespace()), Name: dep.Name}
		switch {
		case gk == resourceSet || flux.Defines(gk):
			d.Unit.After = append(d.Unit.After, manifests.Dependency{Unit: unitName(id), Reason: "spec.dependsOn"})
		case gk != index.CRD:
			d.Warnings = append(d.Warnings, manifests.Warningf("%s: spec.dependsOn[%d]: Refloat waits for %s %s only if an object refers "+
				"to it", where, i, dep.Kind, dep.Name))
			continue
		}
		if dep.ReadyExpr != "" {
			d.Warnings = append(d.Warnings, manifests.Warningf("%s: spec.dependsOn[%d].readyExpr is not evaluated; Refloat only waits "+
				"until the dependency is ready", where, i))
		}
	}
}
