package compat

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/source/git"
)

// The cases were recorded with these values, and the peer uses them too.
const (
	argoURL         = "https://git.example.com/q.git"
	argoCommit      = "b9d5aa2000000000000000000000000000000000"
	argoKubeVersion = "v1.36.3"
)

// argoUnrecorded is in Skipped if an answer has the generated Applications, but not their objects.
const argoUnrecorded = "objects of generated Applications"

func argoCD() Tool {
	return Tool{
		Name:     "argocd",
		Case:     func(dir string) Input { return Input{Dir: filepath.Join(dir, "repo"), Path: "state", URL: argoURL} },
		Recorded: argoRecorded, Start: argoStart, Refloat: argoRefloat,
		Generators: map[string]func(*rand.Rand) Files{"applicationsets": randomApplicationSet, "applications": randomApplication},
	}
}

// argoAnswer is the output of the peer. Its lists are objects.yaml and applications.yaml of a case.
type argoAnswer struct {
	Units []struct {
		Application, Set, Error string
		Skipped                 bool
		Objects                 []argoTask
	}
	Generated []*unstructured.Unstructured
	Error     string
}

// argoTask is an object in one phase of a sync.
type argoTask struct {
	Phase  string
	Wave   int
	Object *unstructured.Unstructured
}

// argoPhases are the phases of a sync that succeeds.
var argoPhases = []string{"PreSync", "Sync", "PostSync"}

func argoRecorded(dir string) (Answer, error) {
	var a argoAnswer
	recorded := false
	for name, into := range map[string]any{"objects.yaml": &a.Units, "applications.yaml": &a.Generated} {
		data, err := os.ReadFile(filepath.Join(dir, name))
		if err = cmp.Or(err, yaml.Unmarshal(data, into)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return Answer{}, err
		}
		recorded = recorded || err == nil
	}
	if !recorded {
		return Answer{}, errors.New("the case has neither objects.yaml nor applications.yaml")
	}
	answer := a.answer()
	if a.Units == nil {
		answer.Skipped = []string{argoUnrecorded}
	}
	return answer, nil
}

func argoStart(ctx context.Context) (func(Input) (Answer, error), error) {
	outdated(ctx, "argocd", "github.com/argoproj/argo-cd/v3")
	_, noHelm := build(ctx, "argocd", "helm.sh/helm/v4/cmd/helm", "argocd/helm")
	_, noKustomize := build(ctx, "argocd", "sigs.k8s.io/kustomize/kustomize/v5", "argocd/kustomize")
	program, err := build(ctx, "argocd", ".", "argocd/argocd")
	if err := errors.Join(noHelm, noKustomize, err); err != nil {
		return nil, err
	}
	ask, err := serve[argoAnswer](ctx, program)
	return func(in Input) (Answer, error) {
		a, err := ask(in)
		if a.Error != "" {
			err = errors.New(a.Error)
		}
		return a.answer(), err
	}, err
}

// answer keeps the first phase of a hook with several, because a rebuild applies each object once.
func (a argoAnswer) answer() Answer {
	out := Answer{Objects: argoGenerated(a.Generated), Failed: map[string]string{}}
	tasks := map[string][]argoTask{}
	for _, u := range a.Units {
		name := "Application " + u.Application
		if u.Set != "" {
			name = "ApplicationSet " + u.Set
		}
		if u.Skipped {
			out.Skipped = append(out.Skipped, name)
		} else if u.Error != "" {
			out.Failed[name] = u.Error
		}
		argoPlace(u.Objects)
		for _, t := range u.Objects {
			if id := manifests.IDOf(t.Object).String(); slices.Contains(argoPhases, t.Phase) {
				tasks[id] = append(tasks[id], t)
			}
		}
	}
	for _, all := range tasks {
		slices.MinFunc(all, func(a, b argoTask) int { return cmp.Or(a.rank()-b.rank(), strings.Compare(a.owner(), b.owner())) }).add(out)
	}
	return out
}

// argoPlace removes the namespace that Argo CD sets on objects whose cluster-scoped kind is not yet
// installed, as an API server does.
func argoPlace(tasks []argoTask) {
	var objects []manifests.Object
	for _, t := range tasks {
		objects = append(objects, manifests.Object{Unstructured: t.Object})
	}
	defined := render.DefinedScopes(objects)
	for _, o := range objects {
		namespaced, known := defined[o.GroupKind()]
		if k := builtin.Lookup(o.GroupKind()); k != nil {
			namespaced, known = k.Namespaced, true
		}
		if known && !namespaced {
			o.SetNamespace("")
		}
	}
}

// owner returns the Application in the tracking annotation.
func (t argoTask) owner() string {
	name, _, _ := strings.Cut(t.Object.GetAnnotations()["argocd.argoproj.io/tracking-id"], ":")
	return name
}

// created reports whether the task comes from CreateNamespace.
func (t argoTask) created() bool {
	return t.Object.GetKind() == "Namespace" && t.Phase == "PreSync" && t.owner() == ""
}

func (t argoTask) rank() int {
	if t.created() {
		return len(argoPhases) // a rendered namespace replaces it
	}
	return slices.Index(argoPhases, t.Phase)
}

// add adds the object as an API server would store it.
func (t argoTask) add(to Answer) {
	o := t.Object
	if t.created() && builtin.Namespace(o.GetName()) && len(o.GetAnnotations()) == 0 {
		return
	}
	if o.GetName() == "" { // Argo CD names hooks during the sync, and also appends the time
		o.SetName(strings.ToLower(o.GetGenerateName() + argoCommit[:7] + "-" + t.Phase))
		o.SetGenerateName("")
	}
	delete(o.Object, "status")
	metadata, _ := o.Object["metadata"].(map[string]any)
	if labels, found, _ := unstructured.NestedNullCoercingStringMap(metadata, "labels"); found {
		o.SetLabels(labels)
	}
	maps.DeleteFunc(metadata, func(key string, value any) bool { return key == "creationTimestamp" || argoEmpty(value) })
	to.Objects[manifests.IDOf(o).String()] = argoPlain(t)
}

// argoPlain gives numbers the same type on both sides.
func argoPlain(value any) (plain any) {
	data, err := json.Marshal(value)
	if err := cmp.Or(err, json.Unmarshal(data, &plain)); err != nil {
		return err
	}
	return plain
}

func argoEmpty(value any) bool {
	v := reflect.ValueOf(value)
	return value == nil || v.IsZero() || (v.Kind() == reflect.Map || v.Kind() == reflect.Slice) && v.Len() == 0
}

func argoGenerated(apps []*unstructured.Unstructured) map[string]any {
	all := map[string]any{}
	for _, app := range apps {
		delete(app.Object, "status")
		argoOmitEmpty(app.Object)
		all["generated "+manifests.IDOf(app).String()] = argoPlain(app)
	}
	return all
}

// argoOmitEmpty removes empty fields of an Application, which its Go type cannot tell from absent ones.
func argoOmitEmpty(value any) {
	switch v := value.(type) {
	case []any:
		for _, element := range v {
			argoOmitEmpty(element)
		}
	case map[string]any:
		maps.DeleteFunc(v, func(key string, below any) bool {
			if key != "valuesObject" && key != "labels" && key != "annotations" {
				argoOmitEmpty(below)
			}
			return key != "automated" && argoEmpty(below)
		})
	}
}

// argoExpand uses the options of "refloat plan --offline". A plan may stop only if Argo CD has no
// complete answer either. Then the other units are still compared.
func argoExpand(ctx context.Context, in Input, expected Answer) (*gitops.Result, error) {
	snap, err := git.Directory(in.Dir)
	if err != nil {
		return nil, err
	}
	snap.Commit, snap.Ref = argoCommit, "refs/heads/main"
	o := gitops.Options{Options: render.Options{Offline: true}, KubeVersion: argoKubeVersion, Mode: gitops.Partial}
	o.ArgoCD.Sync = []string{"*"} // the recorded answers are those of a sync
	if in.URL != argoURL {        // the cases must work without their address
		o.Repository.URLs = []string{in.URL}
	}
	o.KnownKinds = map[schema.GroupKind]bool{}
	for _, kind := range []string{"Application", "ApplicationSet", "AppProject"} {
		o.KnownKinds[schema.GroupKind{Group: "argoproj.io", Kind: kind}] = true // Argo CD runs on the peer's cluster
	}
	result, err := gitops.Expand(ctx, snap, []string{in.Path}, o)
	if err == nil || len(expected.Failed)+len(expected.Skipped) == 0 {
		return result, err
	}
	o.Mode = gitops.Lint
	if result, again := gitops.Expand(ctx, snap, []string{in.Path}, o); again != nil || len(result.Faults) > 0 {
		return result, again
	}
	return nil, err
}

// argoUnit finds the definition in an error.
var argoUnit = regexp.MustCompile(`(Application(?:Set)?)\.argoproj\.io( \S+)`)

func argoRefloat(ctx context.Context, in Input, expected Answer) (Answer, error) {
	result, err := argoExpand(ctx, in, expected)
	if err != nil {
		return Answer{}, err
	}
	var apps []*unstructured.Unstructured
	for _, o := range result.Generated {
		apps = append(apps, o.Unstructured)
	}
	out := Answer{Objects: argoGenerated(apps), Failed: map[string]string{}}
	for _, fault := range result.Faults {
		// applications.yaml records no errors: neither of a set, nor of an Application whose files are absent.
		if slices.Contains(expected.Skipped, argoUnrecorded) && (len(expected.Objects) == 0 || errors.Is(fault.Err, fs.ErrNotExist)) {
			continue
		}
		out.Failed[argoUnit.ReplaceAllString(argoUnit.FindString(fault.Err.Error()), "$1$2")] = fault.Err.Error()
	}
	for _, s := range result.Skipped {
		if id := s.Object; s.Unchecked() {
			out.Failed[id.Kind+" "+id.Namespace+"/"+id.Name] = s.Error()
		}
	}
	maps.DeleteFunc(out.Failed, func(unit, _ string) bool { return slices.Contains(expected.Skipped, unit) })
	for _, o := range result.Objects {
		skipped := slices.Contains(expected.Skipped, o.Origin.Unit) || slices.Contains(expected.Skipped, argoUnrecorded)
		if !skipped && o.Manager() != manifests.FieldManager && o.Rules.Write != manifests.WriteNever {
			argoTask{argoPhases[o.Rules.Phase-manifests.PhaseBefore], o.Rules.Wave, o.Unstructured}.add(out)
		}
	}
	return out, nil
}
