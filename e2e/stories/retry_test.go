//go:build e2e

package stories

import (
	"fmt"
	"strings"
	"testing"
)

// TestRetry fixes the repository after a failed rebuild, twice, and continues with the same cluster.
func TestRetry(t *testing.T) {
	parallel(t)
	s := &story{name: "retried", repo: newRepository(t, map[string]string{"state/a.yaml": aNamespace, "state/service.yaml": service(70000)})}
	var failed string // the last run that failed

	s.step(t, "an invalid Service", func(t *testing.T, s *story) {
		r := box.run(t, "rebuild", "-f", s.repo.plan(t, s.name, "", "state")) // there is no cluster, so nothing to confirm
		r.says(t, 1, "Service default/front")
		failed = runNamed(t, r.stderr)
		box.run(t, "why", failed).says(t, 0, "refloat run retry "+failed)
	})
	s.stepWithoutDeletion(t, "an invalid Deployment", func(t *testing.T, s *story) {
		commit := s.repo.commit(t, map[string]string{"state/service.yaml": service(7000), "state/web.yaml": web(-1)})
		r := box.run(t, "run", "retry", failed)
		r.says(t, 1, commit[:12], "Deployment.apps default/web")
		failed = runNamed(t, r.stderr)
		box.run(t, "verify", s.name).says(t, 1, "run "+failed+", which failed in Waves")
	})
	s.stepWithoutDeletion(t, "only the changed objects are written", func(t *testing.T, s *story) {
		s.repo.commit(t, map[string]string{"state/web.yaml": web(1)})
		report := parseReport(t, box.must(t, "run", "retry", failed, "-o", "json").stdout)
		assertVerified(t, report)
		for _, wave := range report.Waves {
			for _, o := range wave.Objects {
				if changed := strings.Contains(o.ID, "web"); o.Adopted == changed {
					t.Errorf("%s: adopted %t", o.ID, o.Adopted)
				}
			}
		}
		box.must(t, "verify", s.name)
	})
	s.step(t, "the cluster is gone", func(t *testing.T, s *story) {
		s.teardown(t)
		box.run(t, "run", "retry", failed).says(t, 2, "its cluster no longer exists")
		box.run(t, "teardown", s.name).says(t, 0, "does not exist; nothing was changed")
	})
}

func service(port int) string {
	return fmt.Sprintf("{apiVersion: v1, kind: Service, metadata: {name: front, namespace: default}, spec: {ports: [{port: %d}]}}", port)
}

// web returns a ConfigMap, and a Deployment that is applied after all other objects. Both change with the replicas.
func web(replicas int) string {
	return fmt.Sprintf(`{apiVersion: v1, kind: ConfigMap, metadata: {name: web, namespace: default}, data: {replicas: "%[1]d"}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: default, annotations: {argocd.argoproj.io/sync-wave: "1"}},
  spec: {replicas: %[1]d, selector: {matchLabels: {app: web}},
    template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: web}]}}}}`, replicas)
}
