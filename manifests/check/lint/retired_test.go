package lint_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/manifests/kinds/retired"
)

func podWith(image, more string) string {
	return fmt.Sprintf(`{apiVersion: v1, kind: Pod, metadata: {name: a, namespace: default},
  spec: {containers: [{name: a, image: %q, %s}]}}`, image, more)
}

func TestSeverityOfRetiredImages(t *testing.T) {
	const (
		template = `template: {spec: {containers: [{name: a, image: "minio/mc:1"}]}}`
		cronJob  = `{apiVersion: batch/v1, kind: CronJob, metadata: {name: a, namespace: default},
  spec: {suspend: %t, jobTemplate: {spec: {` + template + `}}}}`
		stopped = `{apiVersion: apps/v1, kind: Deployment, metadata: {name: a, namespace: default}, spec: {replicas: 0, ` + template + `}}`
	)
	for name, c := range map[string]struct{ object, want string }{
		"gone":              {podWith("bitnami/redis:7", ""), "error: image bitnami/redis:7 in container a: docker.io/bitnami/ has been gone"},
		"partly gone":       {podWith("bitnami/kubectl:latest", ""), "warning: "},
		"one report":        {podWith("gcr.io/kuar-demo/kuard-amd64:blue", ""), "fewer than two reports"},
		"frozen":            {podWith("k8s.gcr.io/pause:3.6", ""), "note: "},
		"login":             {podWith("registry.redhat.io/ubi9/ubi:9.4", ""), ""},
		"never pulled":      {podWith("minio/mc:1", "imagePullPolicy: Never"), ""},
		"CronJob":           {fmt.Sprintf(cronJob, false), "error: "},
		"suspended CronJob": {fmt.Sprintf(cronJob, true), "warning: "},
		"no replicas":       {stopped, "warning: "},
	} {
		t.Run(name, func(t *testing.T) {
			in := lint.Input{Objects: objectsOf(t, c.object), Now: retired.Builtin().Checked()}
			wantOne(t, in, c.want, "source-gone", "source-outdated", "source-ending")
		})
	}
}

func TestSeverityOfRetiredAddresses(t *testing.T) {
	const repository = `{apiVersion: source.toolkit.fluxcd.io/v1, kind: HelmRepository, metadata: {name: a, namespace: default},
  spec: {url: "https://helm.min.io", suspend: %t}}`
	for suspended, want := range map[bool]string{false: "error: the address in spec.url", true: "warning: "} {
		in := lint.Input{Objects: objectsOf(t, fmt.Sprintf(repository, suspended)), Now: retired.Builtin().Checked()}
		wantOne(t, in, want, "source-gone")
	}
}

func TestAnAnnouncedEndIsAnExpiryAtOnceAndAWarningFrom90DaysBefore(t *testing.T) {
	const image = "registry.istio.io/release/proxyv2:1.30.0"
	row, _ := retired.Builtin().Image(image)
	for days, want := range map[int]string{91: "", 90: "warning: ", -1: "warning: "} {
		in := lint.Input{Objects: objectsOf(t, podWith(image, "")), Now: row.Date().AddDate(0, 0, -days)}
		wantOne(t, in, want, "source-ending")
		report, err := lint.Run(in)
		if err != nil {
			t.Fatal(err)
		}
		if len(report.Expiries) != 1 || !report.Expiries[0].At.Equal(row.Date()) {
			t.Errorf("%d days before: %+v", days, report.Expiries)
		}
	}
}

func TestAnOldTableOnlyWarnsAndSaysSo(t *testing.T) {
	checked := retired.Builtin().Checked()
	for now, old := range map[time.Time]bool{checked.AddDate(0, 6, 0): false, checked.AddDate(0, 6, 1): true} {
		report, err := lint.Run(lint.Input{Objects: objectsOf(t, podWith("minio/mc:1", "")), Now: now})
		if err != nil {
			t.Fatal(err)
		}
		says := len(report.Remarks) == 1 && strings.Contains(report.Remarks[0].Message, "more than six months ago")
		if says != old || report.Worst(lint.Error) == old {
			t.Errorf("%s: %v, %+v", now, report.Remarks, report.Findings)
		}
	}
}
