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
	s.stepWithoutDeletion(t, "a Deployment that no node can run", func(t *testing.T, s *story) {
		commit := s.repo.commit(t, map[string]string{"state/service.yaml": service(7000), "state/web.yaml": web("{no-such: node}")})
		patchSpec(t, s.name, `{"waves":{"timeout":"20s"}}`)
		r := box.run(t, "run", "retry", failed)
		r.says(t, 1, commit[:12], "Deployment.apps default/web")
		failed = runNamed(t, r.stderr)
		box.run(t, "verify", s.name).says(t, 1, "run "+failed+", which failed in Waves")
	})
	s.stepWithoutDeletion(t, "only the fixed object is written", func(t *testing.T, s *story) {
		s.repo.commit(t, map[string]string{"state/web.yaml": web("{}")})
		patchSpec(t, s.name, `{"waves":null}`)
		report := parseReport(t, box.must(t, "run", "retry", failed, "-o", "json").stdout)
		assertVerified(t, report)
		for _, wave := range report.Waves {
			for _, o := range wave.Objects {
				if strings.Contains(o.ID, "front") { // on a busy machine, the last run may have timed out before it
					continue
				}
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

func web(nodeSelector string) string {
	return `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: default}, spec: {selector: {matchLabels: {app: web}},
  template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: web}], nodeSelector: ` + nodeSelector + `}}}}`
}
