package images_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/images"
)

// objects parses one object for each text, in the namespace shop.
func objects(t *testing.T, texts ...string) (all []manifests.Object) {
	t.Helper()
	for _, text := range texts {
		u := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte("{"+text+"}"), &u.Object); err != nil {
			t.Fatal(err)
		}
		u.SetNamespace("shop")
		all = append(all, manifests.Object{Unstructured: u})
	}
	return all
}

// pod returns a Pod with one container, and more fields of its spec.
func pod(name, image, more string) string {
	return fmt.Sprintf("apiVersion: v1, kind: Pod, metadata: {name: %s}, spec: {containers: [{name: a, image: %q}], %s}", name, image, more)
}

func TestCheckName(t *testing.T) {
	hex := strings.Repeat("a", 64)
	for name, want := range map[string]string{
		"nginx":                           "",
		"Registry.Example.com:5000/a:RC1": "",
		"[::1]:5000/a__b:1@sha256:" + hex: "",
		"a@sha512:" + hex + hex:           "",
		"":                                "is empty",
		" ":                               "is empty",
		"nginx:1\n":                       "white space",
		"ko://example.com/web":            "URL scheme",
		"${IMAGE}:1":                      "placeholder",
		"web:{{ .Values.tag }}":           "placeholder",
		"__IMAGE__:v1":                    "placeholder",
		"example.com/Team/web:1":          "capital letters",
		"web:v1@sha256:abc":               "invalid digest",
		hex:                               "ID of an image",
		"web:":                            "form",
		"web:1.0+build":                   "form",
	} {
		if err := images.CheckName(name); (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %q", name, err, want)
		}
	}
}

func TestList(t *testing.T) {
	all := objects(t,
		pod("hook", "never:1", ""),
		pod("all", "main:1", `initContainers: [{name: b, image: "init:1"}], ephemeralContainers: [{name: c, image: auto}],
			volumes: [{name: d, image: {reference: "data:1"}}, {name: e, emptyDir: {}}]`),
		`apiVersion: monitoring.coreos.com/v1, kind: Prometheus, metadata: {name: p}, spec: {image: "prometheus:3", containers: [{name: patch}]}`,
		`apiVersion: apps.openshift.io/v1, kind: DeploymentConfig, metadata: {name: o}, spec: {triggers: [{imageChangeParams: {containerNames: [a]}}],
			template: {spec: {containers: [{name: a, image: " "}, {name: b}]}}}`,
	)
	all[0].Rules = &manifests.Rules{Write: manifests.WriteNever}
	var got []string
	for _, u := range images.List(images.Input{Objects: all}) {
		got = append(got, strings.Join([]string{u.Object.Name, u.In, u.Image, u.Replaced}, "|"))
	}
	want := []string{
		"all|container b|init:1|", "all|container a|main:1|", "all|container c|auto|Istio's webhook sets the image", "all|volume d|data:1|",
		"p|spec.image|prometheus:3|", "o|container a| |an OpenShift trigger sets the image", "o|container b||",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

func TestNamesFromUnreadValuesHaveACaveat(t *testing.T) {
	const (
		sealed = `apiVersion: v1, kind: Secret, metadata: {name: vars}, sops: {mac: x}`
		open   = `apiVersion: v1, kind: Secret, metadata: {name: vars}`
		other  = `apiVersion: v1, kind: Secret, metadata: {name: other}`
	)
	vars := []manifests.ID{{Kind: "Secret", Namespace: "shop", Name: "vars"}}
	for _, c := range []struct {
		image, unit, secret string
		opaqueSecrets       []manifests.ID
		want                string
	}{
		{"web@encrypted", "apps", sealed, nil, "Secret shop/vars"},
		{"encrypted/web:1", "chart", sealed, nil, "Secret shop/vars"},
		{"${REGISTRY}/web:1", "apps", other, vars, "Secret shop/vars"},
		{"${REGISTRY}/web:1", "path", open, nil, "Flux Kustomization"},
		{"${REGISTRY}/web:1", "apps", other, nil, ""},
		{"/web:1", "chart", open, nil, ""},
		{"web:1", "apps", sealed, nil, ""},
	} {
		all := objects(t, pod("a", c.image, ""), c.secret,
			`apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, metadata: {name: apps}, spec: {postBuild: {substituteFrom: [{kind: Secret, name: vars}]}}`,
			`apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: chart}`)
		all[0].Origin.Unit, all[2].Origin.Unit, all[3].Origin.Unit = c.unit, "apps", "apps"
		units := []manifests.Unit{{Name: "path"}, {Name: "apps", Definition: all[2].ID()}, {Name: "chart", Definition: all[3].ID()}}
		got := images.List(images.Input{Objects: all, Units: units, OpaqueSecrets: c.opaqueSecrets})[0].Caveat
		if (got == "") != (c.want == "") || !strings.Contains(got, c.want) {
			t.Errorf("%+v: caveat %q", c, got)
		}
	}
}
