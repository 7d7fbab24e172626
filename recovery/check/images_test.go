package check

import (
	"fmt"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/images"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/manifests/kinds/retired"
)

func TestWhichImagesBlock(t *testing.T) {
	some := func(n int, status images.Status, uses ...images.Use) (all []images.Image) {
		for i := range n {
			all = append(all, images.Image{Name: fmt.Sprint("web:", i), Status: status, UsedBy: uses})
		}
		return all
	}
	needed, optional := images.Use{}, images.Use{Dispensable: "the object is optional"}
	daemons := images.Use{Object: manifests.ID{Group: "apps", Kind: "DaemonSet"}}
	for name, c := range map[string]struct {
		rules imageRules
		all   []images.Image
		want  string // B for a blocker, w for a warning
	}{
		"available":        {all: some(1, images.Available, needed)},
		"lint reports it":  {all: some(1, images.InvalidName, needed)},
		"many are missing": {all: some(30, images.NotFound, needed), want: "BBBBB"},
		"optional":         {all: some(2, images.NotFound, optional), want: "w"},
		"partly optional":  {all: some(1, images.NotFound, optional, needed), want: "B"},
		"air-gapped":       {all: append(some(30, images.NoAnswer, needed), some(30, images.NoAccess, needed)...), want: "w"},
		"wrong platform":   {all: some(1, images.WrongPlatform, needed), want: "B"},
		"a DaemonSet":      {all: append(some(1, images.WrongPlatform, daemons), some(1, images.NotFound, daemons)...), want: "Bw"},
		"and a Deployment": {all: some(1, images.WrongPlatform, daemons, needed), want: "B"},
		"other nodes":      {rules: imageRules{otherNodes: true}, all: append(some(1, images.WrongPlatform, needed), some(1, images.NotFound, needed)...), want: "Bw"},
	} {
		got := ""
		for _, f := range c.rules.judge(c.all) {
			got += map[bool]string{false: "B", true: "w"}[f.Severity == Warning]
			if f.Severity == Unknown {
				t.Errorf("%s: %q makes the plan unknown", name, f.Message)
			}
		}
		if got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestHowLongARunWaitsForRegistries(t *testing.T) {
	type spec = v1beta1.RecoveryRunSpec
	alive, silent := &v1beta1.Incarnation{UID: "a", KubeSystemUID: "b"}, &v1beta1.Incarnation{UID: "a"}
	proposed, scheduled := spec{Proposal: &v1beta1.Proposal{}}, spec{Schedule: &v1beta1.ScheduledTime{}}
	for name, c := range map[string]struct {
		spec     spec
		previous *v1beta1.Incarnation
		want     time.Duration
	}{
		"a cluster that works":            {spec{}, alive, 0},
		"a schedule and a silent cluster": {scheduled, silent, 0},
		"a teardown of a silent cluster":  {spec{Operation: v1beta1.OperationTeardown}, silent, 0},
		"a user and a silent cluster":     {spec{}, silent, ungracefulProbe},
		"a policy found it dead":          {proposed, silent, ungracefulProbe},
		"ungraceful":                      {spec{Expect: v1beta1.Expectation{State: v1beta1.ExpectUnreachable}}, silent, ungracefulProbe},
		"no cluster":                      {scheduled, nil, imagesOfNew},
	} {
		if got := shortTimeoutOf(&v1beta1.RecoveryRun{Spec: c.spec}, c.previous); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

func TestAStaleTableIsReportedIfItMatters(t *testing.T) {
	for _, c := range []struct {
		image        string
		months, want int
	}{{"minio/mc:1", 7, 1}, {"minio/mc:1", 1, 0}, {"example.com/web:1", 7, 0}} {
		pod := &unstructured.Unstructured{Object: map[string]any{
			"apiVersion": "v1", "kind": "Pod", "metadata": map[string]any{"namespace": "default", "name": "web"},
			"spec": map[string]any{"containers": []any{map[string]any{"name": "web", "image": c.image}}},
		}}
		now := retired.Builtin().Checked().AddDate(0, c.months, 0)
		report, err := lint.Run(lint.Input{Objects: []manifests.Object{{Unstructured: pod}}, Now: now})
		if err != nil {
			t.Fatal(err)
		}
		if got := staleTable(report); len(got) != c.want {
			t.Errorf("%+v: %+v", c, got)
		}
	}
}
