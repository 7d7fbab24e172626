//go:build e2e

package handover

import (
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/redact"
)

func TestOpinions(t *testing.T) {
	app := func(status string) string {
		return `{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: a}, spec: {syncPolicy: {automated: {}}}, ` + status + `}`
	}
	compared := func(sync, health string) string {
		return `status: {sync: {status: ` + sync + `, revision: ` + commit + `}, health: {status: ` + health + `}}`
	}
	unknown := func(message string) string {
		return app(`status: {sync: {status: Unknown}, conditions: [{type: ComparisonError, message: "` + message + `"}]}`)
	}
	kustomization := func(name, ready, reason string) string {
		return `{apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, metadata: {name: ` + name + `, generation: 1},
			spec: {dependsOn: [{name: base}], sourceRef: {kind: GitRepository, name: g}}, status: {observedGeneration: 1, lastAppliedRevision: "main@sha1:` + commit + `",
			lastAttemptedRevision: "main@sha1:` + commit + `", conditions: [{type: Ready, status: "` + ready + `", reason: ` + reason + `}]}}`
	}
	const gitIsDown = `{apiVersion: source.toolkit.fluxcd.io/v1, kind: GitRepository, metadata: {name: g},
		status: {conditions: [{type: FetchFailed, status: "True", message: refused}]}}`
	other, otherSource := strings.NewReplacer(commit, "0123"), strings.NewReplacer("name: g}", "name: h}")
	stalled := strings.Replace(kustomization("a", "False", "Bad"), "[{type: Ready", `[{type: Stalled, status: "True"}, {type: Ready`, 1)
	for name, test := range map[string]struct {
		// objects begins with the subject.
		objects        []string
		mayBeUnhealthy bool
		want           stance
		retry          bool
	}{
		"synced and healthy":    {objects: []string{app(compared("Synced", "Healthy"))}, want: agreed},
		"not compared":          {objects: []string{app("status: {}")}, want: pending},
		"out of sync":           {objects: []string{app(compared("OutOfSync", "Healthy"))}, want: pending},
		"degraded":              {objects: []string{app(compared("Synced", "Degraded"))}, want: pending, retry: true},
		"degraded and optional": {objects: []string{app(compared("Synced", "Degraded"))}, mayBeUnhealthy: true, want: agreed},
		"hooks still run":       {objects: []string{app("operation: {sync: {}}, " + compared("Synced", "Healthy"))}, want: pending},
		"synced after a push":   {objects: []string{other.Replace(app(compared("Synced", "Healthy")))}, want: elsewhere},
		"manual":                {objects: []string{strings.Replace(app(compared("OutOfSync", "Missing")), "automated: {}", "", 1)}, want: agreed},
		"Argo CD lacks Git":     {objects: []string{unknown("desc = failed to list refs: EOF")}, want: unreachable, retry: true},
		"the repo server is down": {
			objects: []string{unknown("code = Unavailable desc = connection error: dial tcp: connection refused")}, want: pending, retry: true,
		},

		"ready":                  {objects: []string{kustomization("a", "True", "Done")}, want: agreed},
		"ready after a push":     {objects: []string{other.Replace(kustomization("a", "True", "Done"))}, want: elsewhere},
		"ready before a change":  {objects: []string{strings.Replace(kustomization("a", "True", "Done"), "generation: 1", "generation: 2", 1)}},
		"no artifact yet":        {objects: []string{kustomization("a", "False", "ArtifactFailed")}, want: pending},
		"no artifact from Git":   {objects: []string{kustomization("a", "False", "ArtifactFailed"), gitIsDown}, want: blocked},
		"an error besides Git":   {objects: []string{kustomization("a", "False", "BuildFailed"), gitIsDown}, want: pending},
		"unhealthy and optional": {objects: []string{kustomization("a", "False", "HealthCheckFailed")}, mayBeUnhealthy: true, want: agreed},
		"another source is down": {objects: []string{kustomization("a", "False", "HealthCheckFailed"), otherSource.Replace(gitIsDown)}},
		"a suspended source": {
			objects: []string{kustomization("a", "False", "ArtifactFailed"), strings.Replace(gitIsDown, "status: {", "spec: {suspend: true}, x: {", 1)},
			want:    blocked,
		},
		"the source of a dependency is down": {
			objects: []string{
				otherSource.Replace(kustomization("a", "False", "DependencyNotReady")), kustomization("base", "False", "ArtifactFailed"), gitIsDown,
			},
			want: blocked,
		},
		"stalled before a change": {objects: []string{strings.Replace(stalled, "generation: 1", "generation: 2", 1)}, want: pending},
		"Flux lacks Git":          {objects: []string{gitIsDown}, want: unreachable},
		"stalled":                 {objects: []string{stalled}, want: failed},
		"a dependency is not ready": {
			objects: []string{kustomization("a", "False", "DependencyNotReady"), kustomization("base", "Unknown", "Progressing")}, want: pending,
		},
		"a dependency has become ready": {
			objects: []string{kustomization("a", "False", "DependencyNotReady"), kustomization("base", "True", "Done")}, want: pending, retry: true,
		},
	} {
		t.Run(name, func(t *testing.T) {
			cluster := live{}
			for _, text := range test.objects {
				u := parse(t, strings.ReplaceAll(text, "\t", " "))
				cluster[manifests.IDOf(u)] = u
			}
			id := manifests.IDOf(parse(t, strings.ReplaceAll(test.objects[0], "\t", " ")))
			got := cluster.opinions([]subject{{id: id, commit: commit, mayBeUnhealthy: test.mayBeUnhealthy}})[0]
			if got.stance != test.want || got.retry != test.retry {
				t.Errorf("got %+v, want stance %d and retry %t", got, test.want, test.retry)
			}
		})
	}
}

func TestQuotedHasNoSecrets(t *testing.T) {
	confidential := &redact.Texts{}
	confidential.Add("canary-in-git")
	got := quoted(`bad value canary-in-git in {"kubectl.kubernetes.io/last-applied-configuration":"canary-of-the-tool"}`, confidential)
	if strings.Contains(got, "canary") || !strings.HasPrefix(got, "bad value") {
		t.Errorf("quoted %q", got)
	}
}
