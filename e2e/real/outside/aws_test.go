//go:build real

package outside

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"strconv"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/e2e/support/testenv/user"
)

func (c *cloud) rebuild() {
	c.t.Helper()
	c.Says(0, "objects match", "rebuild", "-f", c.planFile, "--confirm", "dev", "--again")
}

// commit replaces a text in the manifests of the example.
func (c *cloud) commit(old, text string) {
	c.repo.Commit(map[string]string{"cluster/cluster.yaml": strings.Replace(c.manifests, old, text, 1)})
}

// TestAWSNights lets the emulator judge what nights and drills touch and leave. NIGHTS sets the number of nights.
func TestAWSNights(t *testing.T) {
	nights, err := strconv.Atoi(cmp.Or(os.Getenv("NIGHTS"), "2"))
	must(t, err)
	c := startCloud(t)
	c.commit(`  sshKeyName: ""`, "  additionalTags: {karpenter.sh/discovery: dev}\n"+`  sshKeyName: ""`)
	empty := c.inventory()
	for night := range nights {
		c.rebuild()
		if night == 0 {
			c.drillBeside()
		}
		if r := c.Says(0, "nothing is left", "teardown", "dev", "--confirm", "dev"); strings.Contains(r.Stderr, "blocked") {
			t.Error("a healthy deletion was reported as blocked")
		}
		c.assertHolds(empty, fmt.Sprint("after night ", night+1))
	}
}

// drillBeside runs a drill while the cluster is up. No resource of theirs may have a tag of that.
func (c *cloud) drillBeside() {
	var live inventory
	user.Eventually(c.t, "the load balancers of the API server and of the Service", func(context.Context) error {
		if live = c.inventory(); strings.Count(fmt.Sprint(live), ".amazonaws.com:map") != 2 {
			return fmt.Errorf("the emulator has %v", live)
		}
		return nil
	})
	run := strings.TrimPrefix(strings.Fields(c.Must("drill", "dev", "--detach").Stdout)[0], "recoveryrun/")
	user.Eventually(c.t, "the instances of the drill", func(context.Context) error {
		err := errors.New("it has none")
		for id, tags := range c.inventory() {
			if live[id] == nil && (tags["karpenter.sh/discovery"] == "dev" || clusterOf(tags) == "dev") {
				c.t.Fatalf("%s of the drill has the tags %v", id, tags)
			} else if live[id] == nil && strings.HasPrefix(id, "i-") && tags["karpenter.sh/discovery"] != "" {
				err = nil
			}
		}
		return err
	})
	c.Says(0, "nothing is left", "run", "watch", run)
	c.assertHolds(live, "after the drill")
}

// TestAWSFaults has an error of the cloud, and then manifests with the ID of the cluster's own VPC.
func TestAWSFaults(t *testing.T) {
	c := startCloud(t)
	must(t, call(t.Context(), emulator+"/test/quota", true, nil))
	run := strings.TrimPrefix(strings.Fields(c.Must("rebuild", "-f", c.planFile, "--confirm", "dev", "--detach").Stdout)[0], "recoveryrun/")
	user.Eventually(t, "the error of the cloud", func(context.Context) error {
		if said := c.Run("why", run); !strings.Contains(said.Stdout, "VcpuLimitExceeded") {
			return errors.New(said.Stdout + said.Stderr)
		}
		return nil
	})
	must(t, call(t.Context(), emulator+"/test/quota", false, nil))
	c.Says(0, "objects match", "run", "watch", run)

	var vpc string
	for id, tags := range c.inventory() {
		if strings.HasPrefix(id, "vpc-") && clusterOf(tags) == "dev" {
			vpc = id
		}
	}
	c.commit("vpc: {cidrBlock: 10.20.0.0/16,", "vpc: {id: "+vpc+",")
	c.Says(1, "names the present cluster", "check", "dev", "--now")
	c.Says(1, "names the present cluster", "rebuild", "dev", "--confirm", "dev", "--again")
	c.Says(1, "network.vpc.id", "drill", "dev")
	if c.inventory()[vpc] == nil {
		t.Error("the VPC was deleted")
	}
}
