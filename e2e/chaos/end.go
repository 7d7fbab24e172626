package chaos

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/chaos/faultproxy"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/report"
)

// outcome is the end of a run: its result and all existing objects, without values that differ
// between equal runs.
type outcome struct {
	result  string
	objects map[string]any
	writes  []faultproxy.Request
}

// Kinds to compare: in the namespace on the management cluster, and everywhere on the new cluster,
// except for objects of the API server itself.
var (
	managed = []schema.GroupVersionKind{
		{Group: "refloat.dev", Version: "v1beta1", Kind: "RecoveryRun"}, {Group: "refloat.dev", Version: "v1beta1", Kind: "RecoveryPlan"},
		{Group: "cluster.x-k8s.io", Version: "v1beta2", Kind: "Cluster"}, localCluster, localControlPlane,
		{Version: "v1", Kind: "Secret"}, {Group: "refloat.dev", Version: "v1beta1", Kind: "ClusterRecord"},
	}
	inside = []schema.GroupVersionKind{
		{Group: "apiextensions.k8s.io", Version: "v1", Kind: "CustomResourceDefinition"}, {Version: "v1", Kind: "Namespace"},
		{Group: "chaos.example.com", Version: "v1", Kind: "Widget"},
		{Version: "v1", Kind: "ConfigMap"},
		{Version: "v1", Kind: "Secret"},
		{Version: "v1", Kind: "ServiceAccount"},
	}
)

// end reads the current state.
func (t *trial) end(ctx context.Context, run *v1beta1.RecoveryRun) (*outcome, error) {
	o := &outcome{result: string(recovery.ResultOf(run)), objects: map[string]any{}}
	mask := newMask(run, t.namespace)
	for _, gvk := range managed {
		if err := o.read(ctx, t.client, gvk, "management ", mask, client.InNamespace(t.namespace)); err != nil {
			return nil, err
		}
	}
	o.objects["the recovery points"] = t.storedPoints(ctx)
	o.objects["the reports in the store"] = t.storedReports(ctx)
	if takesOver(t.point.Operation) {
		users := &corev1.ConfigMap{}
		err := t.client.Get(ctx, client.ObjectKey{Namespace: t.namespace, Name: usersName}, users)
		if client.IgnoreNotFound(err) != nil {
			return nil, fmt.Errorf("read where users are led at the end: %w", err)
		}
		o.objects["where users are led"] = users.Data["cluster"]
	}
	if t.point.Operation != v1beta1.OperationRebuild && !takesOver(t.point.Operation) {
		return o, nil
	}
	workload, err := client.New(t.plane.AdminConfig(), client.Options{})
	if err != nil {
		return nil, err
	}
	for _, gvk := range inside {
		if err := o.read(ctx, workload, gvk, "new cluster ", mask); err != nil {
			return nil, err
		}
	}
	return o, nil
}

func (o *outcome) read(
	ctx context.Context,
	c client.Client,
	gvk schema.GroupVersionKind,
	where string,
	mask mask,
	options ...client.ListOption,
) error {
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(gvk.GroupVersion().WithKind(gvk.Kind + "List"))
	err := c.List(ctx, list, options...)
	if apierrors.IsNotFound(err) || meta.IsNoMatchError(err) {
		return nil // a failed run may not have installed the kind
	}
	if err != nil {
		return fmt.Errorf("list %s at the end: %w", gvk.Kind, err)
	}
	for i := range list.Items {
		u := &list.Items[i]
		system := u.GetNamespace() == "kube-system" || u.GetLabels()["kubernetes.io/bootstrapping"] != ""
		rootCA := u.GetKind() == "ConfigMap" && u.GetName() == "kube-root-ca.crt"
		if system || rootCA {
			continue
		}
		content, err := mask.of(u)
		if err != nil {
			return err
		}
		o.objects[mask.text(where+gvk.Kind+" "+u.GetNamespace()+"/"+u.GetName())] = content
	}
	return nil
}

// differences returns one sentence for each different object.
func (o *outcome) differences(other *outcome) []string {
	var out []string
	if o.result != other.result {
		out = append(out, fmt.Sprintf("the run ended as %q, without faults as %q", other.result, o.result))
	}
	names := maps.Clone(o.objects)
	maps.Copy(names, other.objects)
	for _, name := range slices.Sorted(maps.Keys(names)) {
		want, wanted := o.objects[name]
		have, there := other.objects[name]
		switch {
		case !there:
			out = append(out, name+" is missing")
		case !wanted:
			out = append(out, name+" is there and is not without faults")
		default:
			if d := cmp.Diff(want, have); d != "" {
				out = append(out, fmt.Sprintf("%s differs (-without faults +with): %s", name, brief(d, 1500)))
			}
		}
	}
	return out
}

// mask replaces values that differ between runs.
type mask []struct {
	pattern *regexp.Regexp
	by      string
}

func newMask(run *v1beta1.RecoveryRun, namespace string) mask {
	m := mask{}
	add := func(pattern, by string) {
		m = append(m, struct {
			pattern *regexp.Regexp
			by      string
		}{regexp.MustCompile(pattern), by})
	}
	if run.Status.Target != nil && run.Spec.Operation == v1beta1.OperationDrill {
		add(regexp.QuoteMeta(run.Status.Target.Name), "DRILL")
	}
	add(`(file://)?[^" ]*/(repository|sources/[^" /]+)\b`, "SOURCE")
	add(`"planDigest":"[0-9a-f]+"`, `"planDigest":"DIGEST"`) // it covers the source, and some faults need one of their own
	add(regexp.QuoteMeta(namespace), "NAMESPACE")
	add(`[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}`, "UID")
	add(`\d{4}-\d\d-\d\dT[0-9:.]+Z`, "TIME")
	add(`\d{8}T\d{6}Z-[0-9a-f]{8}`, "POINT")
	add(`127\.0\.0\.1:\d+`, "ADDRESS")
	// It depends on timing whether a phase pauses for a shard that is frozen.
	add(`,"paused":"[0-9][0-9.a-zµ]*"`, "")
	add(`recovered in [0-9.a-zµ]+`, "recovered in DURATION")
	return m
}

func (m mask) text(s string) string {
	for _, p := range m {
		s = p.pattern.ReplaceAllString(s, p.by)
	}
	return s
}

// of returns an object as JSON for the comparison.
func (m mask) of(u *unstructured.Unstructured) (any, error) {
	u = u.DeepCopy()
	for _, path := range [][]string{
		{"metadata", "uid"},
		{"metadata", "resourceVersion"},
		{"metadata", "creationTimestamp"},
		{"metadata", "managedFields"},
		{"metadata", "generation"},
		{"status", "epoch"}, {"status", "pinned", "clusterDigest"},
		{"status", "phase"}, {"status", "reportBytes"},
		{"spec", "incarnation", "rebuilt", "digest"}, {"status", "pinned", "rebuildDigest"}, {"spec", "failedCommit", "digest"},
		{"spec", "incarnation", "rebuilt", "clusterDigest"},
		{"spec", "controlPlaneEndpoint", "port"}, {"metadata", "annotations", keys.AnnotationEpoch},
		{"metadata", "annotations", keys.AnnotationObjects}, // it lists UIDs
		{"spec", "requests"}, {"spec", "storeID"}, // they have digests of UIDs
		{"status", "points"}, // the store is compared instead
	} {
		unstructured.RemoveNestedField(u.Object, path...)
	}
	for _, last := range nested.Maps(u.Object, "status", "lastRuns") {
		delete(last, "recoveryTime")
	}
	if unstructured.RemoveNestedField(u.Object, "metadata", "labels", keys.LabelShard); len(u.GetLabels()) == 0 {
		u.SetLabels(nil)
	}
	if u.GetKind() == "Secret" {
		// Each kubeconfig has new keys. The values of other Secrets are compared.
		if t, _, _ := unstructured.NestedString(u.Object, "type"); t == "cluster.x-k8s.io/secret" {
			unstructured.RemoveNestedField(u.Object, "data")
		}
	}
	raw, err := json.Marshal(u.Object)
	if err != nil {
		return nil, err
	}
	var content any
	return content, json.Unmarshal([]byte(m.text(string(raw))), &content)
}

// outputs returns the logs of the controllers and the report.
func (t *trial) outputs(ctx context.Context, run *v1beta1.RecoveryRun) (map[string]string, error) {
	outputs := map[string]string{"the log": t.log.String()}
	held := &corev1.ConfigMap{}
	err := t.client.Get(ctx, client.ObjectKey{Namespace: run.Namespace, Name: recovery.ReportName(run)}, held)
	if err != nil {
		return outputs, client.IgnoreNotFound(err)
	}
	r, err := report.FromConfigMap(held)
	if err != nil {
		return outputs, fmt.Errorf("read the report: %w", err)
	}
	raw, err := json.Marshal(r)
	outputs["the report"] = string(raw)
	return outputs, err
}

// ignoreStray ignores one object that exists only because a request of a frozen process was in
// flight when the run ended. The API server offers no fence against it, no provider acts on it, and
// the audit log rules accept only one. A Cluster must be paused.
func ignoreStray(reference, end *outcome) {
	for name, content := range end.objects {
		_, known := reference.objects[name]
		if !known && strings.Contains(name, "DRILL") && (!strings.HasPrefix(name, "management Cluster ") || pausedIn(content)) {
			delete(end.objects, name)
			return
		}
	}
}

func pausedIn(content any) bool {
	object, _ := content.(map[string]any)
	paused, _, _ := unstructured.NestedBool(object, "spec", "paused")
	return paused
}
