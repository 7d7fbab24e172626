package chart_test

import (
	"encoding/json"
	"fmt"
	"path"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/deploy"
	"github.com/refloat-dev/refloat/deploy/chart"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/manifests/render/helm"
	helmchart "github.com/refloat-dev/refloat/manifests/source/chart"
)

const image = "example.com/refloat:v1.2.3"

type objects = []*unstructured.Unstructured

// chartFiles generates the chart once, because that takes longer than to render it.
var chartFiles = sync.OnceValues(func() (map[string][]byte, error) { return chart.Files("v1.2.3", "example.com/refloat") })

func render(t *testing.T, namespace, values string, apis ...string) (objects, error) {
	t.Helper()
	files, err := chartFiles()
	if err != nil {
		t.Fatal(err)
	}
	tree := fstest.MapFS{}
	for name, data := range files {
		tree["refloat/"+name] = &fstest.MapFile{Data: data}
	}
	request := helm.Request{ReleaseName: "refloat", Namespace: namespace, KubeVersion: "v1.36.3", APIVersions: apis, Unplaced: true}
	if request.Chart, err = helmchart.FromFS(t.Context(), tree, "refloat", helmchart.TreeOptions{}); err != nil {
		t.Fatal(err)
	}
	if request.Values, err = helm.ParseValues("values", []byte(values)); err != nil {
		t.Fatal(err)
	}
	result, err := new(helm.Engine).Render(t.Context(), request)
	if err != nil {
		return nil, err
	}
	var rendered objects
	for _, o := range result.Objects {
		rendered = append(rendered, o.Unstructured)
	}
	return rendered, nil
}

func text(t *testing.T, all objects) string {
	t.Helper()
	deploy.Sort(all)
	data, err := deploy.YAML(all)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

// TestAllWaysGiveTheSameObjects compares the objects of Helm and of refloat management manifests with those of kustomize.
func TestAllWaysGiveTheSameObjects(t *testing.T) {
	printed, err := deploy.Objects(image)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(text(t, kustomize(t, []string{"."})), text(t, printed)); diff != "" {
		t.Errorf("refloat management manifests (+) differs from kustomize (-):\n%s", diff)
	}
	for values, c := range map[string]struct {
		dirs []string
		// The chart leaves out the objects whose KIND/NAME matches this.
		without string
	}{
		"{}":                                {dirs: []string{"."}},
		"{watchNamespace: fleet}":           {dirs: []string{"one-namespace"}},
		"{gitops: true}":                    {dirs: []string{".", "gitops"}},
		"{changedBy: true}":                 {dirs: []string{".", "changed-by"}},
		"{anyProvider: false}":              {dirs: []string{"."}, without: "*/*-any-provider"},
		"{networkPolicy: {enabled: false}}": {dirs: []string{"."}, without: "NetworkPolicy/*"},
	} {
		t.Run(values, func(t *testing.T) {
			want := slices.DeleteFunc(kustomize(t, c.dirs), func(u *unstructured.Unstructured) bool {
				leftOut, _ := path.Match(c.without, u.GetKind()+"/"+u.GetName())
				return leftOut || u.GetKind() == "Namespace" // helm uninstall would delete it, with the Clusters in it
			})
			got, err := render(t, deploy.Namespace, values)
			if err != nil {
				t.Fatal(err)
			}
			for _, u := range got {
				removeKeep(t, u)
			}
			if diff := cmp.Diff(text(t, want), text(t, got)); diff != "" {
				t.Errorf("Helm (+) differs from kustomize (-):\n%s", diff)
			}
		})
	}
}

func TestOtherNamespaces(t *testing.T) {
	renderText := func(namespace, watched string) string {
		rendered, err := render(t, namespace, fmt.Sprintf("{gitops: true, watchNamespace: %q}", watched))
		if err != nil {
			t.Fatal(err)
		}
		return strings.ReplaceAll(text(t, rendered), `"`, "")
	}
	// The names of each pair sort in the same order as the usual ones.
	usual := renderText(deploy.Namespace, "fleet")
	for namespace, watched := range map[string]string{"refloat-system-2": "refloat-system", "yes": "no"} {
		renamed := strings.NewReplacer(deploy.Namespace, namespace, "namespace: fleet", "namespace: "+watched, "=fleet", "="+watched)
		if diff := cmp.Diff(renamed.Replace(usual), renderText(namespace, watched)); diff != "" {
			t.Errorf("in namespace %s, for namespace %s:\n%s", namespace, watched, diff)
		}
	}
	// Without quotes, YAML would take these names for numbers.
	rendered, err := render(t, "123", "{watchNamespace: '1'}")
	if err != nil {
		t.Fatal(err)
	}
	for _, u := range rendered {
		if _, _, err := unstructured.NestedString(u.Object, "metadata", "namespace"); err != nil {
			t.Errorf("%s %s: %v", u.GetKind(), u.GetName(), err)
		}
	}
}

func kustomize(t *testing.T, dirs []string) objects {
	t.Helper()
	var all objects
	for _, dir := range dirs {
		built, err := testenv.Kustomize("../" + dir)
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, built...)
	}
	deploy.Sort(all)
	deploy.Container(all[len(all)-1])["image"] = image
	return all
}

// removeKeep removes the annotation with which an object survives helm uninstall. CRDs, claims and aggregated roles must have it.
func removeKeep(t *testing.T, u *unstructured.Unstructured) {
	t.Helper()
	const key = "helm.sh/resource-policy"
	annotations := u.GetAnnotations()
	needed := u.GetKind() == "CustomResourceDefinition" || u.GetKind() == "PersistentVolumeClaim" || u.Object["aggregationRule"] != nil
	if kept := annotations[key] == "keep"; !kept && needed || kept && strings.HasSuffix(u.GetKind(), "RoleBinding") {
		t.Errorf("%s %s survives helm uninstall: %v", u.GetKind(), u.GetName(), kept)
	}
	if delete(annotations, key); len(annotations) == 0 {
		annotations = nil
	}
	u.SetAnnotations(annotations)
}

func TestValuesOfThePod(t *testing.T) {
	digest := "sha256:" + strings.Repeat("a", 64)
	rendered, err := render(t, deploy.Namespace, `
image: {repository: mirror.example.com/refloat, tag: mine, digest: "`+digest+`"}
imagePullSecrets: [{name: pull}]
env: [{name: HTTPS_PROXY, value: proxy}]
cacheClaim: commits
kindsConfigMap: operators
replicas: 0
resources: {limits: {memory: 8Gi}}
podAnnotations: {a: b}
priorityClassName: high
nodeSelector: {pool: system}
tolerations: [{operator: Exists}]
affinity: {nodeAffinity: {}}
topologySpreadConstraints: [{topologyKey: zone}]
podLabels: {team: ops}
podSecurityContext: {fsGroup: 7}
volumes: [{name: tls, secret: {secretName: ui}}]
volumeMounts: [{name: tls, mountPath: /tls}]
`)
	if err != nil {
		t.Fatal(err)
	}
	deploy.Sort(rendered)
	var d appsv1.Deployment
	if err := yaml.UnmarshalStrict([]byte(text(t, rendered[len(rendered)-1:])), &d); err != nil {
		t.Fatal(err)
	}
	got, _ := json.Marshal(d.Spec)
	for _, want := range []string{
		`"image":"mirror.example.com/refloat:mine@` + digest + `"`, `"imagePullSecrets":[{"name":"pull"}]`,
		`{"name":"HOME","value":"/tmp"}`, `{"name":"HTTPS_PROXY","value":"proxy"}`,
		`{"name":"cache","persistentVolumeClaim":{"claimName":"commits"}}`, `{"name":"tmp","emptyDir"`, `"replicas":0`,
		`"limits":{"memory":"8Gi"},"requests":{"cpu"`, `"annotations":{"a":"b"}`, `"priorityClassName":"high"`,
		`{"name":"REFLOAT_KINDS","value":"/etc/refloat/kinds"}`, `{"name":"kinds","mountPath":"/etc/refloat/kinds"}`, `{"name":"kinds","configMap":{"name":"operators"}}`,
		`"nodeSelector":{"pool":"system"}`, `"tolerations":[{"operator":"Exists"}]`, `"affinity":{"nodeAffinity":{}}`,
		`"topologySpreadConstraints":[{"maxSkew":0,"topologyKey":"zone"`, `"app.kubernetes.io/name":"refloat","team":"ops"}`, `"runAsNonRoot":true,"fsGroup":7`,
		`{"name":"tls","secret":{"secretName":"ui"}}`, `{"name":"tls","mountPath":"/tls"}`,
	} {
		if !strings.Contains(string(got), want) {
			t.Errorf("%s is missing in %s", want, got)
		}
	}
}

func TestValuesOfTheStore(t *testing.T) {
	const claim, mount, onePod = `"kind":"PersistentVolumeClaim"`, `"mountPath":"/var/lib/refloat"`, `"maxSurge":0`
	for values, c := range map[string]struct{ has, lacks []string }{
		"{store: {storageClass: fast, size: 1Gi}}": {has: []string{claim, `"storageClassName":"fast"`, `"storage":"1Gi"`, `"replicas":1`, onePod}},
		"{store: {url: 's3://a'}}":                 {has: []string{claim, mount, `"value":"s3://a"`, `"value":"/var/lib/refloat/store.key"`}},
		"{store: {claim: mine}, replicas: 3}":      {has: []string{`"claimName":"mine"`, mount, `"replicas":3`}, lacks: []string{claim}},
		"{store: {url: 's3://a', keySecret: k}}": {
			has:   []string{`"value":"s3://a"`, `"value":"/etc/refloat/store/key"`, `"mountPath":"/etc/refloat/store"`, `"secretName":"k"`, `"replicas":2`},
			lacks: []string{claim, mount, "claimName", onePod},
		},
	} {
		rendered, err := render(t, deploy.Namespace, values)
		if err != nil {
			t.Fatal(err)
		}
		got, _ := json.Marshal(slices.DeleteFunc(rendered, func(u *unstructured.Unstructured) bool {
			return u.GetKind() != "Deployment" && u.GetKind() != "PersistentVolumeClaim"
		}))
		for _, text := range slices.Concat(c.has, c.lacks) {
			if has := strings.Contains(string(got), text); has != slices.Contains(c.has, text) {
				t.Errorf("%s has %s: %t\n%s", values, text, has, got)
			}
		}
	}
}

func TestValuesOfOtherObjects(t *testing.T) {
	for _, c := range []struct {
		values, text string
		apis         []string
		count        int
	}{
		{values: "{}", text: "kind: PodDisruptionBudget", count: 1},
		{values: "{podDisruptionBudget: {enabled: false}}", text: "kind: PodDisruptionBudget"},
		{values: "{serviceAccount: {annotations: {role: mine}}}", text: "annotations:\n    role: mine\n  name: refloat-controller\n", count: 1},
		{values: "{serviceAccount: {annotations: {role: mine}}}", text: "role: mine", count: 1},
		{values: "{serviceMonitor: {enabled: true, labels: {release: p}}}", text: "kind: ServiceMonitor\nmetadata:\n  labels:\n    release: p\n", count: 1},
		{values: "{args: [--x], watchNamespace: a}", text: "- --namespace=a\n        - --x\n", count: 1},
		{values: "{}", text: "65532", count: 1},
		{values: "{openshift: true}", text: "65532"},
		{values: "{}", text: "65532", apis: []string{"security.openshift.io/v1"}},
	} {
		rendered, err := render(t, deploy.Namespace, c.values, c.apis...)
		if err != nil {
			t.Fatal(err)
		}
		if count := strings.Count(text(t, rendered), c.text); count != c.count {
			t.Errorf("%s with %v has %q %d times, want %d", c.values, c.apis, c.text, count, c.count)
		}
	}
}

func TestWrongValues(t *testing.T) {
	for _, namespace := range []string{"default", "fleet"} {
		if _, err := render(t, namespace, "{watchNamespace: fleet}"); err == nil || !strings.Contains(err.Error(), "a namespace of its own") {
			t.Errorf("in namespace %s: %v", namespace, err)
		}
	}
	for values, want := range map[string]string{
		"{gitOps: true}":                           "gitOps",
		"{replicas: 2}":                            "only one replica can mount",
		"{args: ['--store=s3://a']}":               "cannot be set",
		"{podLabels: {app.kubernetes.io/name: a}}": "the selectors depend on it",
		"{networkPolicy: false}":                   "networkPolicy",
		"{replicas: two}":                          "replicas",
		"{watchNamespace: 'a,b'}":                  "watchNamespace",
		"{image: {digest: latest}}":                "digest",
		"{args: [require-approval]}":               "args",
		"{args: [--namespace=a]}":                  "--namespace=a cannot be set",
		"{args: ['--act-as-accounts-in=']}":        "cannot be set",
	} {
		if _, err := render(t, deploy.Namespace, values); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: error %v, want one with %q", values, err, want)
		}
	}
}

func TestShards(t *testing.T) {
	if _, err := render(t, deploy.Namespace, "{shards: 2}"); err == nil || !strings.Contains(err.Error(), "the same store") {
		t.Errorf("without a shared store: %v", err)
	}
	all, err := render(t, "ops", "{shards: 2, cacheClaim: mine, watchNamespace: fleet, store: {url: 's3://a/b', keySecret: key}}")
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, u := range all {
		selector, _, _ := unstructured.NestedStringMap(u.Object, "spec", "selector", "matchLabels")
		labels, _, _ := unstructured.NestedStringMap(u.Object, "spec", "template", "metadata", "labels")
		if selector["refloat.dev/shard"] != "" && strings.Contains(fmt.Sprint(u.Object), "claimName:mine") {
			t.Errorf("%s has the cache claim, which only one node can mount", u.GetName())
		}
		switch args, _, _ := unstructured.NestedStringSlice(deploy.Container(u), "args"); {
		case u.GetKind() == "Deployment" && cmp.Equal(selector, labels):
			got = append(got, strings.Join(append([]string{u.GetName(), selector["app.kubernetes.io/component"], selector["refloat.dev/shard"]}, args[len(args)-2:]...), " "))
		case u.GetName() == "refloat-planner-shards":
			got = append(got, u.GetKind()+" "+u.GetNamespace())
		}
	}
	slices.Sort(got)
	if diff := cmp.Diff([]string{
		"ClusterRole ", "RoleBinding fleet", "refloat-controller controller  --namespace=fleet --shards=2",
		"refloat-shard-0 shard 0 --namespace=fleet --shard=0", "refloat-shard-1 shard 1 --namespace=fleet --shard=1",
	}, got); diff != "" {
		t.Error(diff)
	}
}
