package verify

import (
	"slices"
	"strconv"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utiljson "k8s.io/apimachinery/pkg/util/json"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// manualManagers are the field managers of tools for manual changes. Applying the repository does not
// reset fields that are not rendered, for example a manual replica count.
var manualManagers = []string{"kubectl", "k9s", "Mozilla", "node-fetch", "dashboard", "oc", "curl", "argocd-server"}

// ByHand reports whether a field manager belongs to a tool for manual changes. Web consoles
// write as the browser or as its library. The web UI, CLI and API of Argo CD write as argocd-server.
func ByHand(manager string) bool {
	for _, h := range manualManagers {
		if manager == h || manager == h+".exe" || strings.HasPrefix(manager, h+"-") {
			return true
		}
	}
	return false
}

// setByHand returns the fields that a user set and that desired does not contain, at most this
// many.
func setByHand(desired, live map[string]any, record []metav1.ManagedFieldsEntry, ignored ignores, used uses, most int) []difference {
	var found []difference
	for _, m := range record {
		if !ByHand(m.Manager) || m.Subresource == "status" {
			continue
		}
		if fields, ok := fieldsOf(m); ok {
			h := hand{writer: writerOf(m), ignored: ignored, used: used}
			h.walk(nil, fields, desired, live, sentBy(m.Manager, live))
			found = append(found, h.found...)
		}
	}
	slices.SortFunc(found, func(a, b difference) int { return slices.Compare(a.path, b.path) })
	return found[:min(len(found), most)]
}

// sentBy returns the object that a manager sent, or else the live one. A client-side apply also owns
// the defaults that the API server added, but its annotation shows what the user wrote.
func sentBy(manager string, live map[string]any) map[string]any {
	if manager != "kubectl-client-side-apply" || live["kind"] == "Secret" { // stringData becomes data
		return live
	}
	var sent map[string]any
	text := nested.String(live, "metadata", "annotations", lastAppliedAnnotation)
	if utiljson.Unmarshal([]byte(text), &sent) != nil || sent["apiVersion"] == nil || sent["apiVersion"] != live["apiVersion"] {
		return live
	}
	return sent
}

// stepInSent is step for the result of sentBy. A list entry that it cannot find counts as sent.
func stepInSent(key string, sent, live any) (any, bool) {
	if value, found := step(key, sent, true); found || strings.HasPrefix(key, "f:") {
		return value, found
	}
	return live, true
}

// ownFields returns the fields of an object that are no manual changes, under any field manager.
func ownFields(id manifests.ID) (own ignores) {
	for _, path := range kinds.OwnPaths(id) {
		own = append(own, ignore{path: path})
	}
	return own
}

type hand struct {
	writer  Writer
	ignored ignores
	used    uses
	found   []difference
}

func (h *hand) walk(path []string, fields map[string]any, desired, live, sent any) {
	for key, below := range fields {
		at := append(slices.Clone(path), placeOf(key, live))
		if key == "." || at[len(at)-1] == lastAppliedAnnotation || onlyName(key, below) {
			continue
		}
		have, exists := step(key, live, true)
		written, wasSent := stepInSent(key, sent, have)
		if !exists || !wasSent {
			continue // a default, or a field that was removed
		}
		deeper, _ := below.(map[string]any)
		want, rendered := step(key, desired, true)
		if !rendered && (key == "f:annotations" || key == "f:data" && len(path) == 0) {
			want, rendered = map[string]any{}, true // check each key
		}
		if rule := h.ignored.match(at); rule != nil {
			if !rendered {
				h.used.add(rule.reason, at)
			}
			continue
		}
		switch {
		case !rendered && have != nil:
			h.found = append(h.found, difference{path: at, have: have, wantAbsent: true, manager: h.writer.Manager, time: h.writer.Time})
		case rendered && len(deeper) > 0:
			h.walk(at, deeper, want, have, written)
		}
	}
}

// onlyName reports whether the only label is the one that every namespace gets. It is recorded
// for the manager that created the namespace.
func onlyName(key string, below any) bool {
	fields, _ := below.(map[string]any)
	_, named := fields["f:kubernetes.io/metadata.name"]
	_, self := fields["."]
	return key == "f:kubernetes.io/metadata.name" || key == "f:labels" && named && (len(fields) == 1 || self && len(fields) == 2)
}

// placeOf converts an element of managedFields to a field name or a list index of the live
// object.
func placeOf(key string, live any) string {
	if name, ok := strings.CutPrefix(key, "f:"); ok {
		return name
	}
	list, _ := live.([]any)
	for i, e := range list {
		if names(key, e, i) {
			return "[" + strconv.Itoa(i) + "]"
		}
	}
	return key
}
