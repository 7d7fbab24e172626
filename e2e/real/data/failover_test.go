//go:build real

package data

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/yaml"
)

// standbyOf is an overlay in which the database follows the archive of one server, and archives under another name.
// A standby has no password of its own.
const standbyOf = `resources: [../postgres]
patches:
  - target: {kind: Cluster}
    patch: |
      - {op: replace, path: /spec/bootstrap, value: {recovery: {source: other}}}
      - {op: add, path: /spec/replica, value: {enabled: true, source: other}}
      - {op: add, path: /spec/postgresql, value: {pg_hba: [host app app all trust]}}
      - {op: add, path: /spec/plugins/0/parameters/serverName, value: %[2]s}
      - op: add
        path: /spec/externalClusters
        value: [{name: other, plugin: {name: barman-cloud.cloudnative-pg.io, parameters: {barmanObjectName: archive, serverName: %[1]s}}}]
  - target: {kind: Deployment, name: orders}
    patch: '- {op: replace, path: /spec/template/spec/containers/0/env/0, value: %[3]s}'
  - target: {kind: CronJob}
    patch: '- {op: replace, path: /spec/jobTemplate/spec/template/spec/containers/0/env/0, value: %[3]s}'
`

// writeStandby commits the overlay for a plan, and returns the file of that plan.
func (b *bed) writeStandby(name, follows, archives string) string {
	const address = `{name: DATABASE_URL, value: "postgres://app@db-rw/app?sslmode=disable"}`
	b.commit(map[string]string{name + "/kustomization.yaml": fmt.Sprintf(standbyOf, follows, archives, address)})
	text := strings.NewReplacer("name: "+plan, "name: "+name, "path: "+postgres, "path: "+name).Replace(read(b.t, b.planFile))
	file := filepath.Join(b.Dir, name+"-standby.yaml")
	must(b.t, os.WriteFile(file, []byte(text), 0o600))
	return file
}

// TestFailover promotes the database of a running standby, then that of a new cluster in the failback, and at last
// one whose primary has died.
func TestFailover(t *testing.T) {
	b := start(t, postgres)
	b.rebuild()
	c := b.cluster(plan)
	acknowledged := c.write(20).stop()
	c.backUpOnSchedule("first")
	c.backUpDatabaseLog()
	b.Must("rebuild", "-f", b.writeStandby("standby", "db", "standby"), "--confirm", "standby")

	writer := c.write(20)
	t.Log(b.Must("failover", plan, "--to", "standby", "--graceful", "--confirm", plan).Stderr)
	acknowledged.add(writer.stop())
	b.assertData("restored 1 database, no writes lost, contents match; commit the promotion")
	c = b.cluster("standby")
	c.assertHas(acknowledged)

	// The user commits the promotion, and makes the database of the first cluster the standby.
	b.commitPromotion("standby")
	b.applyPlan(b.writeStandby(plan, "standby", "returned"))
	writer = c.write(20)
	t.Log(b.Must("failover", "back", plan, "--confirm", "standby").Stderr)
	acknowledged.add(writer.stop())
	b.assertData("restored 1 database, no writes lost, contents match")
	c = b.cluster(plan)
	c.assertHas(acknowledged)

	b.commitPromotion(plan)
	acknowledged.add(c.write(20).stop())
	c.backUpOnSchedule("third")
	c.backUpDatabaseLog()
	b.writeStandby("standby", "returned", "rescued")
	b.Must("sandbox", "break", plan)
	t.Log(b.Must("failover", plan, "--to", "standby", "--ungraceful", "--confirm", plan).Stderr)
	b.assertData("restored 1 database, lost writes unknown without a canary, contents read but not compared")
	c = b.cluster("standby")
	c.assertHas(acknowledged)
	c.write(1).stop()
}

func (b *bed) commitPromotion(plan string) {
	overlay := plan + "/kustomization.yaml"
	b.commit(map[string]string{overlay: strings.Replace(read(b.t, filepath.Join(b.repoDir, overlay)), "enabled: true", "enabled: false", 1)})
}

// applyPlan replaces the spec of the plan without a run.
func (b *bed) applyPlan(file string) {
	var changed struct{ Spec json.RawMessage }
	must(b.t, yaml.Unmarshal([]byte(read(b.t, file)), &changed))
	request := b.Management().RESTClient().Patch(types.JSONPatchType).AbsPath("/apis/refloat.dev/v1beta1/namespaces/default/recoveryplans", plan)
	must(b.t, request.Body(fmt.Appendf(nil, `[{"op": "replace", "path": "/spec", "value": %s}]`, changed.Spec)).Do(b.t.Context()).Error())
}
