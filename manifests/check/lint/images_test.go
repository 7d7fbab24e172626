package lint_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/manifests/redact"
)

func TestSeverityOfAnInvalidImage(t *testing.T) {
	private := &redact.Texts{}
	private.Add(canary)
	for _, c := range []struct {
		name, apiVersion, kind, image string
		spec                          map[string]any
		want                          lint.Severity
	}{
		{"Deployment", "apps/v1", "Deployment", "ko://a/" + canary, map[string]any{}, lint.Error},
		{"no image", "apps/v1", "Deployment", "", map[string]any{}, lint.Error},
		{"Knative", "serving.knative.dev/v1", "Service", "ko://a", map[string]any{}, lint.Error},
		{"no replicas", "apps/v1", "Deployment", "ko://a", map[string]any{"replicas": int64(0)}, lint.Warning},
		{"suspended", "batch/v1", "Job", "ko://a", map[string]any{"suspend": true}, lint.Warning},
		{"CronJob", "batch/v1", "CronJob", "ko://a", map[string]any{}, lint.Warning},
		{"health ignored", "apps/v1", "Deployment", "ko://a", map[string]any{}, lint.Warning},
		{"unknown kind", "example.com/v1", "Task", "$(params.image)", map[string]any{}, lint.Warning},
		{"encrypted", "apps/v1", "Deployment", "ENC[AES256_GCM,data:AA==,type:str]", map[string]any{}, ""},
	} {
		c.spec["template"] = map[string]any{"spec": map[string]any{"containers": []any{map[string]any{"name": "a", "image": c.image}}}}
		if c.kind == "CronJob" {
			c.spec = map[string]any{"jobTemplate": map[string]any{"spec": c.spec}}
		}
		o := object(c.apiVersion, c.kind, "default", "a", map[string]any{"spec": c.spec})
		o.Rules = &manifests.Rules{HealthIgnored: c.name == "health ignored"}
		report, err := lint.Run(lint.Input{Objects: []manifests.Object{o}, Private: private})
		if err != nil {
			t.Fatal(err)
		}
		var got lint.Severity
		for _, f := range report.Findings {
			if f.Rule == "invalid-image" {
				got = f.Severity
			}
		}
		if got != c.want || strings.Contains(fmt.Sprint(report), canary) {
			t.Errorf("%s: severity %q, want %q without private values: %+v", c.name, got, c.want, report.Findings)
		}
	}
}
