package flux

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"path"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/kustomize/api/types"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/render/envsubst"
)

const kustomizeManager = "kustomize-controller"

func (e *Expander) kustomization(ctx context.Context, r *reader) (*Expansion, error) {
	var spec kustomizationSpec
	if err := r.spec(&spec); err != nil {
		return nil, err
	}
	switch {
	case spec.Suspend:
		return nil, &manifests.SkippedError{OnPurpose: true, Err: r.faultf("spec.suspend", "is true")}
	case spec.KubeConfig != nil:
		return nil, &manifests.SkippedError{OnPurpose: true, Err: r.faultf("spec.kubeConfig", "names another cluster")}
	}
	from, err := e.source(ctx, r, "spec.sourceRef", spec.SourceRef)
	if err != nil {
		return nil, err
	}
	values, err := r.variables(spec.PostBuild, e.Unknown)
	if err != nil {
		return nil, err
	}
	options := e.Render
	if options.Decrypt, err = e.decrypter(r, spec.Decryption); err != nil {
		return nil, err
	}
	changes, err := r.changes(spec, r.OldPatches)
	if err != nil {
		return nil, err
	}
	changes.Flux = &render.Flux{ReplaceImages: r.ReplaceImages, Finish: func(o manifests.Object) (bool, error) {
		if e.outline != nil {
			*e.outline = append(*e.outline, o.ID())
			return false, nil
		}
		return e.postBuild(r, spec, values, o)
	}}
	dir := clean(path.Join("/", spec.Path)) // in Flux, .. ends at the root
	built, err := render.Kustomization(ctx, render.Target{Files: from.files, Where: from.where, Dir: dir, Unit: r.unit}, changes, options)
	if err != nil {
		return nil, r.rendered(spec.Path, err)
	}
	for i, o := range built.Objects {
		built.Objects[i].Origin.File = from.prefix + o.Origin.File
	}
	if spec.Decryption != nil {
		e.checkFirstSync(ctx, r, render.Target{Files: from.files, Where: from.where, Dir: path.Join(dir, Bootstrap)}, built.Objects)
	}
	r.exposed(built.Warnings)
	x := &Expansion{Objects: built.Objects, Warnings: built.Warnings, Ownership: ownership(kustomizeGroup)}
	if from.own {
		x.Path = dir
	}
	return x, r.finish(x, spec)
}

// checkFirstSync reports a root that gets spec.decryption only from its own build. flux bootstrap applies nothing but its
// directory, and without that field Flux refuses all objects of a build that has an encrypted Secret.
func (e *Expander) checkFirstSync(ctx context.Context, r *reader, bootstrap render.Target, objects []manifests.Object) {
	encrypted := func(o manifests.Object) bool { return o.GroupKind() == index.Secret && manifests.HasSOPSData(o.Object) }
	if path.Dir(r.def.Origin.File) != bootstrap.Dir || r.def.GetName() != Bootstrap || !slices.ContainsFunc(objects, encrypted) {
		return
	}
	first, err := render.Kustomization(ctx, bootstrap, render.Changes{Flux: &render.Flux{}}, e.Render)
	cannotDecrypt := func(o manifests.Object) bool {
		return o.ID() == r.def.ID() && nested.Map(o.Object, "spec", "decryption") == nil
	}
	if err == nil && slices.ContainsFunc(first.Objects, cannotDecrypt) {
		r.pitfallf(manifests.LateDecryption, r.def.Origin,
			"Flux would be stuck on a new cluster: %s has encrypted Secrets, but flux bootstrap creates it without spec.decryption", r.unit)
	}
}

// rendered adds the field that caused an error, unless the error has its own location.
func (r *reader) rendered(path string, err error) error {
	var missing *render.MissingPathError
	var input *manifests.Problem
	switch {
	case r.ownProblem(err) != nil:
		return err
	case errors.As(err, &missing):
		return r.faultf("spec.path", "is wrong: %w", err)
	case errors.Is(err, render.ErrEncrypted) && errors.As(err, &input): // without spec.decryption there are no keys
		return r.faultf("spec.decryption", "is not set, but %s is encrypted with SOPS: "+
			"set it, or, if another Kustomization adds it by a patch, use the path of that one", input.File)
	}
	return r.faultf("", "rendering %q: %w", path, err)
}

// finish sets the rules of the objects and the dependencies of the unit.
func (r *reader) finish(x *Expansion, spec kustomizationSpec) error {
	for i := range x.Objects {
		x.Objects[i].Rules = annotated(x.Objects[i], &manifests.Rules{Manager: kustomizeManager, Timeout: longer(spec.Timeout)})
	}
	if err := r.healthExprs(x.Objects, spec.HealthCheckExprs); err != nil {
		return err
	}
	if err := r.ignored("spec.ignore", x.Objects, spec.Ignore); err != nil {
		return err
	}
	var err error
	if x.Unit.After, err = r.after(index.FluxKustomization, spec.DependsOn); err != nil {
		return err
	}
	x.Unit.Ready.All = spec.Wait
	if spec.Wait {
		return nil // Flux ignores the list then
	}
	for _, check := range spec.HealthChecks {
		x.Unit.Ready.Objects = append(x.Unit.Ready.Objects,
			manifests.ID{Group: groupOf(check.APIVersion), Kind: check.Kind, Namespace: check.Namespace, Name: check.Name})
	}
	return nil
}

// shortest is the default timeout of a plan for one object. Flux retries after its own timeout, so
// a shorter one does not mean failure.
const shortest = 10 * time.Minute

func longer(d *metav1.Duration) time.Duration {
	if d == nil || d.Duration <= shortest {
		return 0
	}
	return d.Duration
}

// changes returns the changes to the kustomization at spec.path.
func (r *reader) changes(spec kustomizationSpec, oldPatches bool) (render.Changes, error) {
	c := render.Changes{
		Namespace: spec.TargetNamespace, NamePrefix: spec.NamePrefix, NameSuffix: spec.NameSuffix, Images: spec.Images,
		Components: spec.Components, IgnoreMissingComponents: spec.IgnoreMissingComponents, BuildMetadata: spec.BuildMetadata,
	}
	for _, p := range spec.Patches {
		c.Patches = append(c.Patches, types.Patch{Patch: p.Patch, Target: p.Target})
	}
	if !oldPatches && len(spec.PatchesStrategicMerge)+len(spec.PatchesJSON6902) > 0 {
		r.warnf("Flux ignores patchesStrategicMerge and patchesJson6902: use patches")
		return c, nil
	}
	for _, p := range spec.PatchesStrategicMerge {
		text, err := yaml.Marshal(p)
		if err != nil {
			return c, r.faultf("spec.patchesStrategicMerge", "cannot be read: %v", err)
		}
		c.Patches = append(c.Patches, types.Patch{Patch: string(text)})
	}
	for _, p := range spec.PatchesJSON6902 {
		text, err := json.Marshal(p.Patch)
		if err != nil {
			return c, r.faultf("spec.patchesJson6902", "cannot be read: %v", err)
		}
		c.Patches = append(c.Patches, types.Patch{Patch: string(text), Target: p.Target})
	}
	return c, nil
}

// variables returns the variables of spec.postBuild. Those of ConfigMaps and Secrets come first, in
// order, and inline ones override them.
func (r *reader) variables(p *postBuild, unknown map[manifests.ID]bool) (envsubst.Values, error) {
	if p == nil {
		return nil, nil
	}
	values := envsubst.Values{}
	for i, from := range p.SubstituteFrom {
		field := fmt.Sprintf("spec.postBuild.substituteFrom[%d]", i)
		data, err := r.data(field, from.Kind, from.Name, from.Optional)
		if waiting, ok := errors.AsType[*NotYetError](err); ok && unknown[waiting.Needs] {
			r.goesWithout(waiting.Needs, "placeholders stand for the variables of %s")
		} else if err != nil {
			return nil, err
		}
		if !from.Optional {
			checkOwnInput(r, r.id(schema.GroupKind{Kind: from.Kind}, "", from.Name), unknown)
		}
		for name, value := range data {
			if r.assume && string(value) == manifests.Encrypted { // so that what fails with it is no error
				value = []byte(envsubst.Placeholder(name))
			}
			if err := values.Set(name, string(value)); err != nil {
				return nil, r.faultf(field, "names %s %s: %w", from.Kind, from.Name, err)
			}
		}
	}
	for name, value := range p.Substitute {
		if err := values.Set(name, value); err != nil {
			return nil, r.faultf("spec.postBuild.substitute", "is wrong: %w", err)
		}
	}
	return values, nil
}

// checkOwnInput reports variables that were found only because the Kustomization itself was first built without them.
func checkOwnInput(r *reader, id manifests.ID, unknown map[manifests.ID]bool) {
	if o, found := r.state.Get(id); found && unknown[id] && o.Origin.Unit == r.unit {
		p := manifests.Problemf(manifests.OrderDeadlock, r.def.Origin,
			"Flux would be stuck on a new cluster: %s takes variables from %s, which only its own build has", r.unit, id)
		p.Fix = "Move it to a Kustomization that is applied earlier. If you apply it by hand, pass it with --bootstrap-file."
		r.warnings = append(r.warnings, p)
	}
}

// ownerLabels returns the labels that name the definition of an object.
func ownerLabels(group string, id manifests.ID) map[string]string {
	return map[string]string{group + "/name": id.Name, group + "/namespace": id.Namespace}
}

func ownership(group string) []string { return []string{group + "/name", group + "/namespace"} }
