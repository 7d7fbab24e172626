package verify

import (
	"encoding/json"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/manifests"
)

func TestCompareRendered(t *testing.T) {
	side := func(name, password string) Side {
		s := Side{Name: name}
		for _, text := range []string{
			"kind: ConfigMap, metadata: {name: same}",
			"kind: ConfigMap, metadata: {name: only-" + name + "}",
			"kind: ConfigMap, metadata: {name: color}, data: {color: " + name + "}",
			"kind: ConfigMap, metadata: {name: copy}, data: {url: 'db://" + password + "@db'}",
			"kind: Secret, metadata: {name: db}, stringData: {password: " + password + "}",
		} {
			u := &unstructured.Unstructured{}
			if err := yaml.Unmarshal([]byte("{apiVersion: v1, "+text+"}"), u); err != nil {
				t.Fatal(err)
			}
			s.Objects = append(s.Objects, manifests.Object{Unstructured: u})
		}
		return s
	}
	blue, green := side("blue", "not-a-real-password-1"), side("green", "not-a-real-password-2")
	if p := CompareRendered(blue, blue, nil); !p.Identical {
		t.Errorf("a side differs from itself: %+v", p)
	}
	p := CompareRendered(blue, green, nil)
	text, err := json.Marshal(p)
	if err != nil || p.Identical || p.Compared != 6 || len(p.Differences) != 5 || strings.Contains(string(text), "not-a-real") {
		t.Fatalf("%s: %v", text, err)
	}
	for _, want := range []string{`only-blue","onlyIn":"blue"`, `only-green","onlyIn":"green"`, `"path":"data.color","a":"\"blue\""`} {
		if !strings.Contains(string(text), want) {
			t.Errorf("%s lacks %s", text, want)
		}
	}
}
