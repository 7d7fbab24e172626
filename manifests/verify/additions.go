package verify

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	utiljson "k8s.io/apimachinery/pkg/util/json"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/kinds/workload"
)

// guarded returns the fields of a kind that run code or grant rights. Applying an object leaves what
// others added to it. In these fields, such an addition is a difference under every field manager.
func guarded(kind schema.GroupKind) [][]string {
	if template, ok := workload.Path(kind); ok {
		return [][]string{append(slices.Clone(template), "spec")}
	}
	if kind.Group == rbacv1.GroupName {
		return [][]string{{"rules"}, {"aggregationRule"}, {"roleRef"}, {"subjects"}}
	}
	return nil
}

// unguarded are the fields of a pod that say where and how fast it runs, or that the API server
// fills in. Any other default only costs a dry run.
var unguarded = []string{
	"resources", "nodeName", "nodeSelector", "affinity", "tolerations",
	"topologySpreadConstraints", "priority", "preemptionPolicy", "schedulerName",
	"dnsPolicy", "restartPolicy", "terminationGracePeriodSeconds", "serviceAccount",
	"enableServiceLinks", "imagePullPolicy", "imagePullSecrets",
	"terminationMessagePath", "terminationMessagePolicy", "protocol", "scheme", "apiVersion", "apiGroup", "defaultMode", "expirationSeconds",
	"divisor", "timeoutSeconds", "periodSeconds", "successThreshold", "failureThreshold",
}

// defaults are values that the API server gives to guarded fields.
var defaults = map[string]any{"serviceAccountName": "default", "path": "/"}

// entryKey returns what identifies an entry of a list in a pod; empty if only its position does.
func entryKey(entry any) string {
	fields, _ := entry.(map[string]any)
	for _, key := range []string{"mountPath", "containerPort", "name", "ip"} {
		if value, ok := fields[key]; ok {
			return fmt.Sprint(value)
		}
	}
	return ""
}

// routine reports whether an entry is the token that each pod gets under a random name, or the variable
// with which an operator restarts pods.
func routine(path []string, entry any) bool {
	fields, _ := entry.(map[string]any)
	name := nested.String(fields, "name")
	if path[len(path)-1] == "env" {
		prefixes := kinds.Collect(func(p *kinds.Product) []string { return p.EnvPrefixes })
		return text.HasAnyPrefix(name, prefixes...)
	}
	token := fields["projected"] != nil || fields["mountPath"] == "/var/run/secrets/kubernetes.io/serviceaccount"
	return token && !slices.Contains(path, "template") && strings.HasPrefix(name, "kube-api-access-")
}

// additions returns what the guarded fields of live have and those of rendered lack. admitted is what
// the API server makes of rendered, or nil. A value that it has is no addition.
func additions(kind schema.GroupKind, rendered, admitted, live map[string]any) (found []difference) {
	for _, path := range guarded(kind) {
		if path[0] != "rules" || live["aggregationRule"] == nil { // a controller writes those
			found = append(found, added(path, nested.Field(rendered, path...), nested.Field(admitted, path...), nested.Field(live, path...))...)
		}
	}
	if kind.Group != rbacv1.GroupName {
		return found
	}
	// Such a label gives the rules of a role to the users of another one.
	labels := func(o map[string]any) map[string]any { return nested.Map(o, "metadata", "labels") }
	for _, key := range slices.Sorted(maps.Keys(labels(live))) {
		if strings.Contains(key, "aggregate-to") {
			found = append(found, added([]string{"metadata", "labels", key}, labels(rendered)[key], labels(admitted)[key], labels(live)[key])...)
		}
	}
	return found
}

func added(path []string, rendered, admitted, live any) (found []difference) {
	fields, isMap := live.(map[string]any)
	entries, isList := live.([]any)
	unknown := rendered == nil && admitted == nil
	switch {
	case blank(live), live == defaults[path[len(path)-1]]:
	case isMap && !unknown:
		inRendered, _ := rendered.(map[string]any)
		inAdmitted, _ := admitted.(map[string]any)
		for _, key := range guardedKeys(fields) {
			found = append(found, added(append(slices.Clone(path), key), inRendered[key], inAdmitted[key], fields[key])...)
		}
	case isList && (!unknown || entryKey(entries[0]) != ""):
		for i, entry := range entries {
			if !routine(path, entry) {
				found = append(found, added(atIndex(path, i), counterpart(rendered, entries, i), counterpart(admitted, entries, i), entry)...)
			}
		}
	case unknown, rendered == nil && !equal(admitted, live) && !slices.Contains(path, "env"): // webhooks put times and IDs into variables
		found = []difference{{path: path, have: live, wantAbsent: true, addition: true}}
	}
	return found
}

func guardedKeys(fields map[string]any) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(fields)), func(key string) bool { return slices.Contains(unguarded, key) })
}

func atIndex(path []string, i int) []string {
	return append(slices.Clone(path), "["+strconv.Itoa(i)+"]")
}

// blank reports whether a value says nothing. False and 0 do: they turn protections off.
func blank(value any) bool {
	switch value := value.(type) {
	case map[string]any:
		return len(value) == 0
	case []any:
		return len(value) == 0
	}
	return value == nil || value == ""
}

// counterpart returns the entry of a list that stands for live[i]; nil if there is none.
func counterpart(list any, live []any, i int) any {
	entries, _ := list.([]any)
	key := entryKey(live[i])
	for at, entry := range entries {
		if entryKey(entry) == key && (key != "" || at == i) {
			return entry
		}
	}
	return nil
}

// findAdditions notes the additions of a live object that no rule and no inventory explains.
func (m *comparer) findAdditions(c *comparison, want, have map[string]any) {
	id := m.kinds.LiveID(c.object)
	if len(guarded(id.GroupKind())) == 0 || createdOnly(c.object) {
		return
	}
	c.additions = slices.DeleteFunc(additions(id.GroupKind(), want, nil, have), func(d difference) bool {
		return c.ignored.match(d.path) != nil
	})
	if m.inventory.installed(id) {
		c.trusted = m.inventory.earlier == nil && len(c.additions) > 0
		c.additions = m.inventory.withoutInstalled(id, have, c.additions)
	}
}

// overlaps reports whether one of two differences is at or below the other.
func (f difference) overlaps(other difference) bool {
	n := min(len(f.path), len(other.path))
	return slices.Equal(f.path[:n], other.path[:n])
}

// askAboutAdditions shows with dry runs what defaults, webhooks and policies add to the rendered object.
// All other additions are differences. An update needs no quota and has the real name. But many webhooks
// handle only creations, and those need another name.
func (m *comparer) askAboutAdditions(ctx context.Context, c *comparison) error {
	if len(c.additions) == 0 || c.trouble != "" || c.weak != "" {
		return nil
	}
	want, have, err := m.pruned(ctx, c, c.desired, nil)
	if err != nil {
		return c.unprunable(ctx, err)
	}
	id := m.kinds.LiveID(c.object)
	excuse := func(send verb, name string) error {
		admitted, err := m.admit(ctx, c, send, name)
		if err == nil {
			c.additions = narrowed(c.additions, additions(id.GroupKind(), want, admitted, have))
		}
		return err
	}
	if err = excuse((*cluster.Client).Replace, id.Name); len(c.additions) > 0 {
		const longest = 52 // the name of a CronJob
		otherName := strings.TrimRight(id.Name[:min(len(id.Name), longest-len("-dry-run"))], ".") + "-dry-run"
		if again := excuse((*cluster.Client).Create, otherName); err != nil {
			err = again
		}
	}
	switch {
	case incomplete(err) && !m.inventory.installed(id): // otherwise, the inventory has the rest
		c.weak = "only its rendered fields were compared, because it is a patch for an object that something else creates"
		return nil
	case err != nil && !incomplete(err):
		return m.unanswered(ctx, c, err)
	}
	found := slices.DeleteFunc(c.additions, func(d difference) bool { return slices.ContainsFunc(c.found, d.overlaps) })
	attribute(found, have, c.live.GetManagedFields(), c.object.Manager())
	c.found = append(c.found, found[:min(len(found), max(m.most()-len(c.found), 0))]...)
	return nil
}

// narrowed returns where two lists of differences overlap.
func narrowed(a, b []difference) (both []difference) {
	for _, x := range a {
		for _, y := range b {
			switch {
			case !x.overlaps(y):
			case len(y.path) > len(x.path):
				both = append(both, y)
			default:
				both = append(both, x)
			}
		}
	}
	return both
}

// admit returns what the API server makes of the rendered object if it is sent under a name.
func (m *comparer) admit(ctx context.Context, c *comparison, send verb, name string) (admitted map[string]any, err error) {
	renamed := &unstructured.Unstructured{Object: plain(c.desired)}
	renamed.SetName(name)
	body, err := json.Marshal(renamed.Object)
	if err != nil {
		return nil, err
	}
	result, err := m.dryRun(ctx, send, cluster.Write{
		Resource:  c.resource,
		Namespace: c.live.GetNamespace(),
		Name:      name,
		Body:      body,
		Manager:   Manager,
		DryRun:    true,
		Answer:    true,
	})
	if err != nil {
		return nil, err
	}
	encoded, _ := json.Marshal(result.Object) // it was decoded from JSON
	err = utiljson.Unmarshal([]byte(strings.ReplaceAll(string(encoded), name, c.live.GetName())), &admitted)
	return admitted, err
}

// incomplete reports whether an object cannot be created because it lacks a required field.
func incomplete(err error) bool {
	return apierrors.IsInvalid(err) && apierrors.HasStatusCause(err, metav1.CauseTypeFieldValueRequired)
}
