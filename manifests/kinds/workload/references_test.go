package workload

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/yaml"
)

func TestReferences(t *testing.T) {
	for spec, want := range map[string][]Reference{
		`{volumes: 1, containers: [x, {env: [{name: A, value: b}]}], imagePullSecrets: [{}]}`: {},
		`imagePullSecrets: [{name: a}]`: {{Kind: secret, Name: "a", Use: ImagePull}},
		`priorityClassName: a`:          {{Kind: schema.GroupKind{Group: "scheduling.k8s.io", Kind: "PriorityClass"}, Name: "a", Use: Priority}},
		`volumes: [{name: v, secret: {secretName: a, optional: true, items: [{key: k}, {key: l}]}}]`: {
			{Kind: secret, Name: "a", Use: Mount, In: "v", Keys: []string{"k", "l"}, Optional: true}},
		`volumes: [{name: v, projected: {sources: [{configMap: {name: a}}, {secret: {name: b}}]}}]`: {
			{Kind: secret, Name: "b", Use: Mount, In: "v"}, {Kind: configMap, Name: "a", Use: Mount, In: "v"}},
		`volumes: [{name: v, csi: {nodePublishSecretRef: {name: a}}}]`: {{Kind: secret, Name: "a", Use: Driver, In: "v"}},
		`initContainers: [{name: c, envFrom: [{prefix: P_, configMapRef: {name: a}}]}]`: {
			{Kind: configMap, Name: "a", Use: Environment, In: "c", Variable: "P_"}},
		`containers: [{name: c, env: [{name: V, valueFrom: {secretKeyRef: {name: a, key: k}}}]}]`: {
			{Kind: secret, Name: "a", Use: Variable, In: "c", Variable: "V", Keys: []string{"k"}}},
	} {
		var pod map[string]any
		if err := yaml.Unmarshal([]byte(spec), &pod); err != nil {
			t.Fatal(err)
		}
		account := []Reference{{Kind: schema.GroupKind{Kind: "ServiceAccount"}, Name: "default", Use: Account}}
		if diff := cmp.Diff(append(account, want...), References(pod)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", spec, diff)
		}
	}
}
