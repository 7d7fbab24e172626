package request

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

func TestCompromisedKeepsTheNameAndTheEarliestTime(t *testing.T) {
	day := func(n int) metav1.Time { return metav1.Date(2026, time.March, n, 18, 0, 0, 0, time.UTC) }
	long := strings.Repeat("a", 37) + "-production"
	spec := v1beta1.RecoveryPlanSpec{Cluster: v1beta1.ClusterTemplate{Name: long}}
	for i, step := range []struct{ given, want int }{{5, 5}, {7, 5}, {3, 3}} {
		spec = Compromised(spec, day(step.given), day(10+i).Time)
		if c := spec.Cluster; c.Name != strings.Repeat("a", 37)+"-0310-180000" || c.NameInGit != long || spec.CompromisedSince.Day() != step.want {
			t.Errorf("after day %d: since %s, cluster %+v", step.given, spec.CompromisedSince, c)
		}
	}
}
