package prefetch

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/apply/order"
)

func decode[T any](t *testing.T, text string) *T {
	t.Helper()
	v := new(T)
	if err := yaml.UnmarshalStrict([]byte(text), v); err != nil {
		t.Fatal(err)
	}
	return v
}

// app describes a workload in the namespace shop. Its image is r.io/NAME, unless it has another.
type app struct {
	kind, name, after, image, spec, pod, container string
	optional                                       bool
}

func (a app) object(t *testing.T) manifests.Object {
	kind := cmp.Or(a.kind, "Deployment")
	template := fmt.Sprintf(`template: {metadata: {labels: {app: %s}}, spec: {containers: [{name: c, image: "%s", %s}], %s}}`,
		a.name, cmp.Or(a.image, "r.io/"+a.name), a.container, a.pod)
	group := "apps"
	if strings.HasSuffix(kind, "Job") {
		group = "batch"
	}
	if kind == "CronJob" {
		template = "jobTemplate: {spec: {" + template + "}}"
	}
	u := decode[unstructured.Unstructured](t, fmt.Sprintf(`{apiVersion: %s/v1, kind: %s, metadata: {namespace: shop, name: %s}, spec: {%s, %s}}`, group, kind, a.name, template, a.spec))
	if a.after != "" {
		u.SetAnnotations(map[string]string{"config.kubernetes.io/depends-on": "apps/namespaces/shop/Deployment/" + a.after})
	}
	return manifests.Object{Unstructured: u, Rules: &manifests.Rules{Optional: a.optional}}
}

func readyNode(t *testing.T) *corev1.Node {
	return decode[corev1.Node](t, `{status: {allocatable: {pods: 110}, conditions: [{type: Ready, status: "True"}]}}`)
}

func TestNext(t *testing.T) {
	const (
		login   = "imagePullSecrets: [{name: login}]"
		account = `{apiVersion: v1, kind: ServiceAccount, metadata: {namespace: shop, name: default}, ` + login + `}`
		quota   = `{apiVersion: v1, kind: ResourceQuota, metadata: {namespace: shop, name: q}}`
	)
	loggedIn := func(s *state) { s.secrets[types.NamespacedName{Namespace: "shop", Name: "login"}] = true }
	taint := func(s *state) {
		s.nodes["n0"].Spec.Taints = []corev1.Taint{{Key: "gpu", Effect: corev1.TaintEffectNoSchedule}}
	}
	label := func(s *state) { s.nodes["n1"].Labels = map[string]string{"pool": "big"} }
	b := []app{{name: "b", after: "a"}}
	chain := []app{{name: "a-side", after: "a"}, {name: "b", after: "a"}, {name: "c", after: "b"}, {name: "d", after: "c"}}
	// In each case, the Deployment a has a pod that has started but is not ready.
	for name, c := range map[string]struct {
		apps   []app
		others []string
		done   []string
		nodes  int // 2 if not set
		change func(*state)
		want   string
		count  int // instead of want
	}{
		"a later wave":               {apps: b, want: "b@n0 b@n1"},
		"the current wave":           {apps: []app{{name: "b"}}, change: func(s *state) { s.pods["b"] = otherPod{namespace: "shop", labels: map[string]string{"app": "b"}} }},
		"the critical path first":    {apps: chain, want: "b@n0 b@n1"},
		"depth before a short chain": {apps: chain, change: func(s *state) { s.covered[spot{"r.io/b", "n0"}] = true }, want: "b@n1 c@n0"},
		"the next wave has begun":    {apps: chain[1:], done: []string{"a"}},
		"and has its pods":           {apps: chain[1:], done: []string{"a"}, change: func(s *state) { s.pods["b"] = otherPod{namespace: "shop", labels: map[string]string{"app": "b"}} }, want: "c@n0 c@n1"},
		"applied before a restart":   {apps: chain[1:], done: []string{"b", "c", "d"}},
		"a pod is pulling":           {apps: b, change: func(s *state) { s.pods["x"] = otherPod{node: "n1", pulling: true} }},
		"one pull for each node":     {apps: b, change: func(s *state) { s.active["x"] = pull{spot: spot{"x", "n0"}} }, want: "b@n1"},
		"a failed image":             {apps: chain, change: func(s *state) { s.failed["r.io/b"] = "ErrImagePull" }, want: "c@n0 c@n1"},
		"init containers first":      {apps: []app{{name: "b", after: "a", pod: "initContainers: [{name: i, image: r.io/init}]"}}, want: "init@n0 init@n1"},

		"nodeSelector": {apps: []app{{name: "b", after: "a", pod: "nodeSelector: {pool: big}"}}, change: label, want: "b@n1"},
		"affinity": {apps: []app{{name: "b", after: "a", pod: "affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: " +
			"{nodeSelectorTerms: [{matchExpressions: [{key: pool, operator: DoesNotExist}]}]}}}"}}, change: label, want: "b@n0"},
		"nodeName":       {apps: []app{{name: "b", after: "a", pod: "nodeName: n1"}}, want: "b@n1"},
		"a taint":        {apps: b, change: taint, want: "b@n1"},
		"a toleration":   {apps: []app{{name: "b", after: "a", pod: "tolerations: [{key: gpu, operator: Exists}]"}}, change: taint, want: "b@n0 b@n1"},
		"no pod network": {apps: b, change: func(s *state) { s.nodes["n0"].Status.Conditions[0].Status = corev1.ConditionFalse }, want: "b@n1"},
		"cordoned":       {apps: b, change: func(s *state) { s.nodes["n0"].Spec.Unschedulable = true }, want: "b@n1"},
		"Windows":        {apps: b, change: func(s *state) { s.nodes["n0"].Labels = map[string]string{corev1.LabelOSStable: "windows"} }, want: "b@n1"},
		"a full node": {apps: b, change: func(s *state) {
			for i := range 106 {
				s.pods[types.UID(fmt.Sprint(i))] = otherPod{node: "n0"}
			}
		}, want: "b@n1"},

		"four nodes for one pod":   {apps: b, nodes: 4, count: 4},
		"five nodes for one pod":   {apps: b, nodes: 5},
		"five nodes for two pods":  {apps: []app{{name: "b", after: "a", spec: "replicas: 2"}}, nodes: 5, count: 5},
		"a DaemonSet on 500 nodes": {apps: []app{{kind: "DaemonSet", name: "b", after: "a"}}, nodes: 500, count: maxAtOnce},
		"the last pod of a run":    {apps: b, change: func(s *state) { s.created = maxPods - 1 }, count: 1},
		"Docker Hub, a spare pull": {apps: []app{{name: "b", after: "a", image: "grafana/grafana:12"}}},
		"Docker Hub, none spare":   {apps: []app{{name: "b", after: "a", image: "nginx", spec: "replicas: 2"}}, count: 2},

		"no replicas":       {apps: []app{{name: "b", after: "a", spec: "replicas: 0"}}},
		"paused":            {apps: []app{{name: "b", after: "a", spec: "paused: true"}}},
		"a Job":             {apps: []app{{kind: "Job", name: "b", after: "a"}}, count: 2},
		"a suspended Job":   {apps: []app{{kind: "Job", name: "b", after: "a", spec: "suspend: true"}}},
		"a CronJob":         {apps: []app{{kind: "CronJob", name: "b", after: "a"}}},
		"optional":          {apps: []app{{name: "b", after: "a", optional: true}}},
		"never pulled":      {apps: []app{{name: "b", after: "a", container: "imagePullPolicy: Never"}}},
		"a RuntimeClass":    {apps: []app{{name: "b", after: "a", pod: "runtimeClassName: kata"}}},
		"an invalid object": {apps: []app{{name: "b", after: "a", pod: "tolerations: 7"}}},

		"a missing Secret":              {apps: []app{{name: "b", after: "a", pod: login}}},
		"a Secret":                      {apps: []app{{name: "b", after: "a", pod: login}}, change: loggedIn, want: "shop/b@n0 shop/b@n1"},
		"the Secret of an account":      {apps: b, others: []string{account}, change: loggedIn, want: "shop/b@n0 shop/b@n1"},
		"a Secret next to a quota":      {apps: b, others: []string{account, quota}, change: loggedIn},
		"a quota, but no Secret needed": {apps: b, others: []string{quota}, want: "b@n0 b@n1"},
	} {
		t.Run(name, func(t *testing.T) {
			s := stateOf(t, append([]app{{name: "a"}}, c.apps...), c.others, c.done)
			for i := range cmp.Or(c.nodes, 2) {
				s.nodes[fmt.Sprint("n", i)] = readyNode(t)
			}
			s.pods["a"] = otherPod{namespace: "shop", labels: map[string]string{"app": "a", "pod-template-hash": "1"}}
			if c.change != nil {
				c.change(s)
			}
			var got []string
			for _, p := range s.next() {
				got = append(got, strings.TrimPrefix(p.of.home()+"/", "kube-system/")+strings.TrimPrefix(p.image, "r.io/")+"@"+p.node)
			}
			if c.count > 0 && len(got) != c.count || c.count == 0 && strings.Join(got, " ") != c.want {
				t.Errorf("got %v, want %q or %d pulls", got, c.want, c.count)
			}
		})
	}
}

func stateOf(t *testing.T, apps []app, others, doneNames []string) *state {
	var objects []manifests.Object
	for _, a := range apps {
		objects = append(objects, a.object(t))
	}
	for _, text := range append(others, `{apiVersion: v1, kind: Namespace, metadata: {name: shop}}`) {
		objects = append(objects, manifests.Object{Unstructured: decode[unstructured.Unstructured](t, text)})
	}
	g, err := order.Build(objects, order.Options{})
	if err != nil {
		t.Fatal(err)
	}
	done := map[int]bool{}
	for i, n := range g.Nodes[:g.Len()] {
		done[i] = slices.Contains(doneNames, n.Object.GetName())
	}
	s := newState()
	s.current, s.later = newPlan(g).split(done)
	return s
}
