package verify

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
)

// objectsIn reads one object from each line.
func objectsIn(t *testing.T, lines string, rules *manifests.Rules) (all []manifests.Object) {
	t.Helper()
	for line := range strings.Lines(lines) {
		u := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte("{"+line+"}"), u); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
		all = append(all, manifests.Object{Unstructured: u, Rules: rules})
	}
	return all
}

func snapshotOf(t *testing.T, name, live string, git []manifests.Object) *snapshot {
	t.Helper()
	s := newSnapshot(Side{Name: name, Objects: git}, nil)
	if err := s.indexAll(); err != nil {
		t.Fatal(err)
	}
	for _, o := range objectsIn(t, "apiVersion: v1, kind: Namespace, metadata: {name: kube-system, uid: "+name+"}\n"+live, nil) {
		gvk := o.GroupVersionKind()
		s.add(cluster.Resource{GroupVersionResource: gvk.GroupVersion().WithResource(""), Kind: gvk.Kind}, *o.Unstructured)
	}
	s.report.ClusterID = name
	s.sortOut()
	return s
}

// outline returns one line for each field or missing object, without values.
func outline(p *Pair) (lines []string) {
	for _, d := range slices.Concat(p.Differences, p.Allowed) {
		if d.OnlyIn != "" {
			lines = append(lines, "only in "+d.OnlyIn+"|"+d.Reason)
		}
		for _, f := range d.Fields {
			lines = append(lines, f.Path+"|"+d.Reason)
		}
	}
	return lines
}

func TestCompareTwoClusters(t *testing.T) {
	const (
		cm      = "apiVersion: v1, kind: ConfigMap, metadata: {name: x, namespace: ns}, "
		service = "apiVersion: v1, kind: Service, metadata: {name: x, namespace: ns}, "
		deploy  = "apiVersion: apps/v1, kind: Deployment, metadata: {name: x, namespace: ns}, "
		hpa     = "\napiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: h, namespace: ns}, spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: x}}"
		restore = "apiVersion: velero.io/v1, kind: Restore, metadata: {name: x, namespace: ns}, "
		job     = "apiVersion: batch/v1, kind: Job, metadata: {name: x, namespace: ns}, spec: {ttlSecondsAfterFinished: 5}"
		coredns = "apiVersion: v1, kind: ConfigMap, metadata: {name: coredns, namespace: kube-system, managedFields: [{manager: %s}]}, data: {k: %s}"
		account = "apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: ns}, "
		access  = "apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: refloat-prober, labels: {" + manifests.AccessLabel + ": 'true'}, managedFields: [{manager: %s}]}"
		flux    = "apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, metadata: {name: k, namespace: f}\n" +
			"apiVersion: v1, kind: ConfigMap, metadata: {name: x, namespace: ns, labels: {kustomize.toolkit.fluxcd.io/name: k, kustomize.toolkit.fluxcd.io/namespace: f}}, "
	)
	for name, c := range map[string]struct {
		a, b, git, allowed string
		rules              *manifests.Rules
		want               []string
	}{
		"status and UID": {
			a: "apiVersion: v1, kind: ConfigMap, metadata: {name: x, uid: a, finalizers: [p, q]}, status: {k: 1}",
			b: "apiVersion: v1, kind: ConfigMap, metadata: {name: x, uid: b, finalizers: [q, p]}",
		},
		"changed and added":  {a: cm + "data: {k: a}", b: cm + "data: {k: b, l: b}", want: []string{"data.k|", "data.l|"}},
		"missing":            {b: cm, want: []string{"only in b|"}},
		"owned":              {a: "apiVersion: v1, kind: Pod, metadata: {name: x, ownerReferences: [{name: o}]}"},
		"applied by Flux":    {a: flux + "data: {k: a}", b: flux + "data: {k: b}", want: []string{"data.k|"}},
		"add-on":             {a: fmt.Sprintf(coredns, "kubeadm", "a"), b: fmt.Sprintf(coredns, "kubeadm", "b")},
		"edited add-on":      {a: fmt.Sprintf(coredns, "kubeadm", "a"), b: fmt.Sprintf(coredns, "kubectl-edit", "b"), want: []string{"data.k|"}},
		"assigned address":   {a: service + "spec: {clusterIP: a}", b: service + "spec: {clusterIP: b}", want: []string{"spec.clusterIP|" + assignedAddress}},
		"headless":           {a: service + "spec: {clusterIP: None}", b: service + "spec: {clusterIP: b}", want: []string{"spec.clusterIP|"}},
		"replicas":           {a: deploy + "spec: {replicas: 1}", b: deploy + "spec: {replicas: 2}", want: []string{"spec.replicas|"}},
		"finished Job":       {a: job, git: job, want: []string{"only in a|" + ruleTTL}},
		"deleted Restore":    {a: restore, git: restore, want: []string{"only in a|" + ruleRestore}},
		"rewritten Restore":  {a: restore + "spec: {backupName: a}", b: restore + "spec: {backupName: b}", git: restore, want: []string{"spec.backupName|" + ruleRestore}},
		"optional is needed": {a: cm, git: cm, rules: &manifests.Rules{Optional: true}, want: []string{"only in a|"}},

		"deleted add-on":          {a: "apiVersion: apps/v1, kind: DaemonSet, metadata: {name: kube-proxy, namespace: kube-system}", want: []string{"only in a|"}},
		"edited default account":  {a: account, b: account + "imagePullSecrets: [{name: x}]", want: []string{"imagePullSecrets|"}},
		"generated pull Secret":   {a: account, b: account + "imagePullSecrets: [{name: x}], secrets: [{name: x}]"},
		"account of Refloat":      {a: fmt.Sprintf(access, "refloat-access")},
		"copied label of Refloat": {a: fmt.Sprintf(access, "kubectl-create"), want: []string{"only in a|"}},
		"node port in Git": {
			a: service + "spec: {ports: [{nodePort: 1}]}", b: service + "spec: {ports: [{nodePort: 2}]}",
			git: service + "spec: {ports: [{nodePort: 1}]}", want: []string{"spec.ports[0].nodePort|"},
		},
		"autoscaler": {
			a: deploy + "spec: {replicas: 1}" + hpa, b: deploy + "spec: {replicas: 2}" + hpa,
			want: []string{"spec.replicas|HorizontalPodAutoscaler.autoscaling ns/h sets the replicas"},
		},
		"annotations on one side": {
			a: deploy, b: "apiVersion: apps/v1, kind: Deployment, metadata: {name: x, namespace: ns, annotations: {deployment.kubernetes.io/revision: '2', k: v}}",
			want: []string{"metadata.annotations.k|", `metadata.annotations["deployment.kubernetes.io/revision"]|` + assignedHistory},
		},
		"both repositories ignore one element": {
			a: deploy + "spec: {l: [a, a]}", b: deploy + "spec: {l: [b, b]}", git: deploy,
			rules: &manifests.Rules{Ignore: []manifests.IgnoredFields{{From: "rule", Pointers: []string{"/spec/l/0"}}}},
			want:  []string{"spec.l[0]|", "spec.l[0]|rule"},
		},
		"allowed field": {
			a: cm + "data: {k: a, kk: a}", b: cm + "data: {k: b, kk: b}", allowed: "[{name: x, fields: [data.k], reason: r}]",
			want: []string{"data.kk|", "data.k|r"},
		},
		"allowed in any element": {
			a: deploy + "spec: {l: [{k: a}]}", b: deploy + "spec: {l: [{k: b}]}", allowed: "[{fields: ['spec.l[*].k'], reason: r}]", want: []string{"spec.l[0].k|r"},
		},
		"allowed object":              {a: cm, allowed: "[{kind: ConfigMap, clusters: [a], reason: r}]", want: []string{"only in a|r"}},
		"allowed in another cluster":  {a: cm, allowed: "[{kind: ConfigMap, clusters: [c], reason: r}]", want: []string{"only in a|"}},
		"allowed field needs objects": {a: cm, allowed: "[{fields: [data], reason: r}]", want: []string{"only in a|"}},
	} {
		t.Run(name, func(t *testing.T) {
			const same = "apiVersion: v1, kind: Namespace, metadata: {name: ns}\n"
			git := objectsIn(t, c.git, c.rules)
			allowed, err := ParseAllowances([]byte(c.allowed))
			if err != nil {
				t.Fatal(err)
			}
			p, err := compareSnapshots(t.Context(), snapshotOf(t, "a", same+c.a, git), snapshotOf(t, "b", same+c.b, git), allowed)
			if err != nil {
				t.Fatal(err)
			}
			differs := slices.ContainsFunc(c.want, func(line string) bool { return strings.HasSuffix(line, "|") })
			if got := outline(p); !slices.Equal(got, c.want) || p.Identical == differs {
				t.Errorf("identical %v with %q, want %q", p.Identical, got, c.want)
			}
		})
	}
}

func TestCompareHidesSecrets(t *testing.T) {
	const live = `apiVersion: v1, kind: Secret, metadata: {name: s}, data: {k: %s}
apiVersion: v1, kind: ConfigMap, metadata: {name: c, annotations: {kubectl.kubernetes.io/last-applied-configuration: Canary%[3]s}}, data: {copy: "is %[2]s", password: Canary-%[3]s, long: %[4]s-%[3]s}`
	long := strings.Repeat("x", 300)
	a := snapshotOf(t, "a", fmt.Sprintf(live, "Q2FuYXJ5LTE=", "Canary-1", "blue", long), nil)
	b := snapshotOf(t, "b", fmt.Sprintf(live, "Q2FuYXJ5LTI=", "Canary-2", "red", long), nil)
	p, err := compareSnapshots(t.Context(), a, b, nil)
	if err != nil {
		t.Fatal(err)
	}
	encoded, _ := json.Marshal(p)
	out := string(encoded)
	if len(outline(p)) != 5 || strings.Contains(out, "Canary") || strings.Contains(out, "Q2Fu") || !strings.Contains(out, "x-red") {
		t.Error(out)
	}
}

func TestCompareNeedsObjects(t *testing.T) {
	if p, err := compareSnapshots(t.Context(), snapshotOf(t, "a", "", nil), snapshotOf(t, "b", "", nil), nil); err == nil {
		t.Errorf("two empty clusters: %+v", p)
	}
}

func TestInvalidAllowances(t *testing.T) {
	for text, want := range map[string]string{
		"[{kind: A}]":                          "reason is required",
		"[{reason: r, clusters: [a]}]":         "at least one",
		"[{reason: r, kind: A, field: [x]}]":   "unknown field",
		"[{reason: r, kind: A, fields: []}]":   "fields is empty",
		"[{reason: r, kind: A, fields: }]":     "fields is empty",
		"[{reason: r, kind: A, clusters: []}]": "clusters is empty",
		"[{reason: r, kind: A, name: ''}]":     "name is empty",
		"[{reason: r, kind: A, fields: x}]":    "must be a list",
		"[{reason: r, kind: Job.batch}]":       "kind: Job and group: batch",
		"{reason: r, kind: A}":                 "not a list",
		"- {name: a}\n---\n- {name: b}":        "several YAML documents",
		"---\n- {name: a}\n- {name: b}":        "reason is required",
		"[{reason: r, name: '['}]":             "not a valid pattern",
	} {
		if _, err := ParseAllowances([]byte(text)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", text, err, want)
		}
	}
}
