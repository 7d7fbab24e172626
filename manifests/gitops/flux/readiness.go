package flux

import (
	"fmt"
	"maps"
	"regexp"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/health"
	"github.com/refloat-dev/refloat/manifests/index"
)

// after returns the units in spec.dependsOn, which are of the same kind.
func (r *reader) after(gk schema.GroupKind, depends []dependency) ([]manifests.Dependency, error) {
	var all []manifests.Dependency
	for i, d := range depends {
		id := r.id(gk, d.Namespace, d.Name)
		reason := "spec.dependsOn"
		if d.ReadyExpr != "" {
			if err := r.readyBy(fmt.Sprintf("spec.dependsOn[%d].readyExpr", i), d.ReadyExpr, id); err != nil {
				return nil, err
			}
			if r.readyAtOnce(d.ReadyExpr, id) {
				continue
			}
			reason += " with readyExpr " + shown(d.ReadyExpr)
		}
		all = append(all, manifests.Dependency{Unit: UnitName(id), Reason: reason})
	}
	return all, nil
}

// readyAtOnce reports whether readyExpr is true before Flux has seen the dependency. The expression
// replaces the usual check, so Flux does not wait then.
func (r *reader) readyAtOnce(expr string, on manifests.ID) bool {
	dep, ok := r.state.Get(on)
	if !ok || r.AlwaysWait {
		return false
	}
	holds, err := health.Holds(expr, map[string]any{"self": reported(r.def, false), "dep": reported(dep, false)})
	return holds && err == nil
}

// readyBy checks whether readyExpr will be true once the dependency is ready. Flux evaluates it on
// the two definitions on the cluster. Refloat applies the objects of the dependency first and the
// definition after them, so it evaluates the expression on the status that Flux will report then.
func (r *reader) readyBy(field, expr string, on manifests.ID) error {
	if err := health.ValidExpression(expr); err != nil {
		return r.faultf(field, "is not valid: %w", err)
	}
	dep, ok := r.state.Get(on)
	if !ok {
		if r.waitForOptional {
			return r.notYetf(field, "refers to %s, which is not in the repository", on)
		}
		return nil // the code that orders the units reports the missing one
	}
	holds, err := health.Holds(expr, map[string]any{"self": reported(r.def, false), "dep": reported(dep, true)})
	if asked := later.FindString(expr); !holds && err == nil && asked != "" {
		err = fmt.Errorf("only Flux sets %s", asked) // a false result from a placeholder proves nothing
	}
	switch {
	case holds:
		return nil
	case err != nil && !lacksForGood(err):
		r.warnf("%s cannot be evaluated before Flux runs (%v): %s counts as ready when its objects are ready", field, err, UnitName(on))
		return nil
	case err != nil:
		return r.unsupportedf(field, "(%s) can never be true (%w): Flux would wait forever for %s; "+
			"correct the expression or the fields that it compares", shown(expr), err, UnitName(on))
	}
	return r.unsupportedf(field, "(%s) is false even when %s is ready: Flux would wait forever; "+
		"correct the expression or the fields that it compares", shown(expr), UnitName(on))
}

// reported returns a definition with the status that Flux sets on the cluster: not yet observed, or
// ready.
func reported(def manifests.Object, ready bool) map[string]any {
	object := maps.Clone(def.Object)
	metadata := maps.Clone(nested.Map(object, "metadata"))
	metadata["generation"] = int64(1)
	object["metadata"] = metadata
	status := map[string]any{"observedGeneration": int64(-1)}
	if ready {
		status["observedGeneration"] = int64(1)
		conditions := []any{}
		for _, kind := range []string{"Ready", "Healthy", "Released"} {
			if kind == "Healthy" && def.GetKind() != index.FluxKustomization.Kind || kind == "Released" && def.GetKind() != index.HelmRelease.Kind {
				continue
			}
			conditions = append(conditions, map[string]any{
				"type":               kind,
				"status":             "True",
				"reason":             "Succeeded",
				"message":            "",
				"observedGeneration": int64(1),
			})
		}
		status["conditions"] = conditions
	}
	object["status"] = status
	return object
}

// later matches the fields that only a running Flux or the API server can set.
var later = regexp.MustCompile(`\b(history|inventory|last[A-Z]\w*|observed\w+Digest|storageNamespace|` +
	`uid|resourceVersion|creationTimestamp|reason|message)\b`)

var missingKey = regexp.MustCompile(`no such key: (.+)`)

// lacksForGood reports whether an expression needs a field that no definition has.
//
// Foreign text: cel-go does not export its error for a missing key.
func lacksForGood(err error) bool {
	found := missingKey.FindStringSubmatch(err.Error())
	if found == nil {
		return false
	}
	key := strings.TrimSpace(found[1])
	return key != "conditions" && later.FindString(key) != key
}

// maxShown limits how much of an expression messages contain, in bytes.
const maxShown = 120

// shown returns an expression on one line.
func shown(expr string) string {
	return "'" + text.Line(expr, maxShown) + "'"
}

// Content returns the parts of a definition that its expansion depends on.
func Content(def manifests.Object) any {
	for _, entry := range nested.Maps(def.Object, "spec", "dependsOn") {
		if entry["readyExpr"] != nil {
			return []any{def.Object["spec"], ReadableMetadata(def)}
		}
	}
	return def.Object["spec"]
}

// ReadableMetadata returns what expressions in other definitions may read besides the spec: labels and
// annotations, without the owner labels.
func ReadableMetadata(def manifests.Object) any {
	labels := def.GetLabels()
	for _, key := range ownership(kustomizeGroup) {
		delete(labels, key)
	}
	return []any{labels, def.GetAnnotations()}
}
