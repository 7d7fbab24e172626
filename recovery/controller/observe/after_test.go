package observe

import (
	"slices"
	"testing"

	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

func TestAwaited(t *testing.T) {
	var all []v1beta1.RecoveryPlan
	if err := yaml.UnmarshalStrict([]byte(`
- {metadata: {name: eu-shop}, spec: {after: [{name: eu-shared}]}}
- {metadata: {name: us-shop}, spec: {after: [{name: us-shared}]}}
- {metadata: {name: plain}}
- {metadata: {name: us-shared}}
- {metadata: {name: eu-shared}, status: {active: {plan: us-shared}}}
`), &all); err != nil {
		t.Fatal(err)
	}
	for what, test := range map[string]struct {
		name string
		own  []*v1beta1.RecoveryPlan
		down bool
		want []string
	}{
		"a standby with its own list":     {"eu-shop", []*v1beta1.RecoveryPlan{&all[1], &all[0]}, false, []string{"us-shared"}},
		"a standby without one":           {"eu-shop", []*v1beta1.RecoveryPlan{&all[2], &all[0]}, false, []string{"eu-shared"}},
		"a teardown of an active standby": {"us-shared", []*v1beta1.RecoveryPlan{&all[3]}, true, []string{"eu-shop", "us-shop"}},
	} {
		if got := awaited(test.name, test.own, all, test.down); !slices.Equal(got, test.want) {
			t.Errorf("%s waits for %v, want %v", what, got, test.want)
		}
	}
}
