package compat

import (
	"cmp"
	"context"
	"encoding/base64"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/render/helm"
	"github.com/refloat-dev/refloat/manifests/source/git"
)

// fluxEntry is the Kustomization with which the peer reads the entry point. Refloat needs none.
const fluxEntry = "Kustomization flux-system/ENTRY"

func flux() Tool {
	const plain = "nothing in the repository belongs to Flux, so Refloat reads it like kubectl, "
	return Tool{
		Name: "flux", Case: fluxCase, Recorded: fluxRecorded, Start: startFlux, Refloat: renderLikeFlux,
		Deliberate: map[string]string{
			"annotation-and-json-patch": "a JSON patch makes Flux change an unquoted annotation such as 1.30, and fail on a duplicate one; " +
				"Refloat keeps the text, because it has kustomize record the file of each object",
			"e01-yesno": plain + "for which yes is a boolean (f01 is the same with Flux)",
			"e02-json":  plain + "which applies JSON files (f02 is the same with Flux)",
			"e07-links": plain + "which follows symbolic links (f07 is the same with Flux)",
		},
		Generators: map[string]func(*rand.Rand) Files{
			"substitutions":  fluxSubstitutions,
			"values":         fluxValues,
			"kustomizations": fluxKustomizations,
		},
	}
}

func fluxCase(dir string) Input {
	in := Input{Dir: filepath.Join(dir, "repo"), Path: "clusters/c", Secrets: filepath.Join(dir, "secrets.yaml")}
	if _, err := os.Stat(in.Secrets); err != nil {
		in.Secrets = ""
	}
	return in
}

// fluxAnswer is the content of flux.yaml and the output of the peer.
type fluxAnswer struct {
	Objects         []fluxApplied
	Errors, Skipped []string
	// Note stands for an answer that could not be recorded.
	Note string
}

type fluxApplied struct {
	Of     string
	Object *unstructured.Unstructured
}

func startFlux(ctx context.Context) (func(Input) (Answer, error), error) {
	outdated(ctx, "flux", "github.com/fluxcd/kustomize-controller", "github.com/fluxcd/helm-controller", "github.com/fluxcd/source-controller")
	program, err := build(ctx, "flux", ".", "flux")
	if err != nil {
		return nil, err
	}
	ask, err := serve[fluxAnswer](ctx, program)
	return func(in Input) (Answer, error) {
		a, err := ask(in)
		return a.answer(), err
	}, err
}

// unanswered matches errors that are not about the input: of the recorder, and of a schema on the network.
var unanswered = regexp.MustCompile(`built without -tags helm|failing loading "https?:`)

// answer lists all versions of each object, because units of Flux that share one overwrite each other.
func (a fluxAnswer) answer() Answer {
	out := Answer{Objects: map[string]any{}, Failed: map[string]string{}, Skipped: a.Skipped}
	for _, each := range a.Errors {
		if unit, reason, _ := strings.Cut(each, ": "); unanswered.MatchString(reason) {
			out.Skipped = append(out.Skipped, unit)
		} else {
			out.Failed[unit] = reason
		}
	}
	wide := map[string]bool{}
	for _, o := range a.Objects {
		if spec, _ := o.Object.Object["spec"].(map[string]any); spec["scope"] == "Cluster" {
			kind, _, _ := unstructured.NestedString(spec, "names", "kind")
			wide[fmt.Sprint(kind, ".", spec["group"])] = true
		}
	}
	for _, o := range a.Objects {
		if o.Of == fluxEntry {
			unstructured.RemoveNestedField(o.Object.Object, "metadata", "labels", "kustomize.toolkit.fluxcd.io/name")
			unstructured.RemoveNestedField(o.Object.Object, "metadata", "labels", "kustomize.toolkit.fluxcd.io/namespace")
		}
		if wide[o.Object.GroupVersionKind().GroupKind().String()] {
			o.Object.SetNamespace("")
		}
		if _, _, err := asStored(o.Object); err != nil {
			out.Failed[o.Of] = "the API server refuses an object: " + err.Error()
		}
	}
	for _, o := range a.Objects {
		if id, content, _ := asStored(o.Object); out.Failed[o.Of] == "" {
			versions, _ := out.Objects[id].([]any)
			out.Objects[id] = append(versions, content)
		}
	}
	return out
}

// renderLikeFlux renders like "refloat plan --offline" for a cluster that has Flux. Only if both
// Refloat and Flux fail does it continue like "refloat lint", to compare the other units.
func renderLikeFlux(ctx context.Context, in Input, expected Answer) (Answer, error) {
	actual := Answer{Objects: map[string]any{}, Failed: map[string]string{}}
	snapshot := &git.Snapshot{FS: os.DirFS(in.Dir), URL: in.Dir, Origin: in.URL, Ref: "commit", Commit: strings.Repeat("c", 40)}
	options, err := fluxOptions(in)
	if err != nil {
		return actual, err
	}
	result, err := gitops.Expand(ctx, snapshot, []string{in.Path}, options)
	if err != nil && len(expected.Failed) > 0 {
		options.Mode = gitops.Lint
		result, err = gitops.Expand(ctx, snapshot, []string{in.Path}, options)
	}
	if err != nil {
		actual.Failed[fluxEntry] = err.Error()
		return actual, nil
	}
	actual.Failed = fluxFailures(result, expected)
	for _, o := range result.Objects {
		id, content, _ := asStored(o.Unstructured)
		versions, _ := expected.Objects[id].([]any)
		// The peer does not have the Flux Operator.
		if unit := fluxUnit(o); actual.Failed[unit] != "" || slices.Contains(expected.Skipped, unit) || strings.HasPrefix(unit, "ResourceSet ") {
			if versions != nil { // another unit applies it too
				actual.Objects[id] = versions
			}
			continue
		}
		if !slices.ContainsFunc(versions, func(v any) bool { return reflect.DeepEqual(v, content) }) {
			versions = []any{content}
		}
		actual.Objects[id] = versions
	}
	return actual, nil
}

func fluxUnit(o manifests.Object) string {
	if !strings.Contains(o.Origin.Unit, " ") {
		return fluxEntry
	}
	return o.Origin.Unit
}

var namedUnit = regexp.MustCompile(`(Kustomization|HelmRelease) [\w.-]+/[\w.-]+`)

// fluxFailures returns the units that Refloat refuses or skips, or of which it says that Flux will fail.
func fluxFailures(result *gitops.Result, expected Answer) map[string]string {
	failed := map[string]string{}
	for _, fault := range result.Faults {
		unit := namedUnit.FindString(fault.Err.Error())
		for _, o := range result.Objects {
			if strings.Contains(fault.Err.Error(), "refuses "+o.ID().String()+":") {
				unit = fluxUnit(o)
			}
		}
		failed[unit] = fault.Err.Error()
	}
	for _, s := range result.Skipped {
		if unit := namedUnit.FindString(s.Error()); s.Unchecked() && !slices.Contains(expected.Skipped, unit) {
			failed[unit] = s.Error()
		}
	}
	for _, w := range manifests.Lines(result.Warnings) {
		if strings.Contains(w, "Flux will fail") || strings.Contains(w, "Flux refuses that") {
			failed[cmp.Or(namedUnit.FindString(w), fluxEntry)] = w
		}
	}
	return failed
}

func fluxOptions(in Input) (gitops.Options, error) {
	o := gitops.Options{Mode: gitops.Partial, Options: render.Options{Offline: true}, KubeVersion: helm.DefaultKubeVersion}
	o.KnownKinds = map[schema.GroupKind]bool{}
	for kind := range strings.FieldsSeq(`Kustomization.kustomize HelmRelease.helm GitRepository.source OCIRepository.source
		HelmRepository.source HelmChart.source Bucket.source Alert.notification Provider.notification Receiver.notification
		ImagePolicy.image ImageRepository.image ImageUpdateAutomation.image`) {
		o.KnownKinds[schema.ParseGroupKind(kind+".toolkit.fluxcd.io")] = true
	}
	if in.Secrets == "" {
		return o, nil
	}
	content, err := os.ReadFile(in.Secrets)
	objects, _, invalid := render.Documents("", in.Secrets, content, render.DocumentOptions{})
	for _, each := range objects {
		_, stored, _ := asStored(each.Unstructured)
		data, _, _ := unstructured.NestedStringMap(stored, "data")
		s := gitops.BootstrapSecret{Kind: each.GetKind(), Namespace: each.GetNamespace(), Name: each.GetName(), Data: map[string][]byte{}}
		for key, value := range data {
			if s.Data[key] = []byte(value); s.Kind == "Secret" {
				s.Data[key], _ = base64.StdEncoding.DecodeString(value) // asStored encoded it
			}
		}
		o.BootstrapSecrets = append(o.BootstrapSecrets, s)
	}
	return o, cmp.Or(err, invalid)
}
