package health

import (
	"cmp"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds/openshift"
)

// Leader is an object whose health decides that of other objects. See Assessment.Follows.
type Leader struct {
	ID     manifests.ID
	health Assessment
	// The other fields describe a MachineConfigPool. rolledOut are the MachineConfigs on all its nodes.
	selector  labels.Selector
	rolledOut []string
	paused    bool
}

// Leaders are the known leaders. They must contain either all MachineConfigPools or none.
type Leaders map[manifests.ID]Leader

// LeaderKind returns the kind that objects of a kind follow.
func LeaderKind(follower schema.GroupKind) (schema.GroupVersionKind, bool) {
	switch follower {
	case openshift.Subscription:
		return openshift.ClusterServiceVersion.WithVersion("v1alpha1"), true
	case openshift.MachineConfig:
		return openshift.MachineConfigPool.WithVersion("v1"), true
	}
	return schema.GroupVersionKind{}, false
}

// LeaderOf returns a live object as a leader, if it can be one. The copies of a ClusterServiceVersion
// that OLM puts in other namespaces cannot.
func LeaderOf(u *unstructured.Unstructured, env Environment) (Leader, bool) {
	switch gk := u.GroupVersionKind().GroupKind(); {
	case gk == openshift.ClusterServiceVersion && u.GetLabels()["olm.copiedFrom"] == "":
		return Leader{ID: manifests.IDOf(u), health: Assess(u, env)}, true
	case gk != openshift.MachineConfigPool:
		return Leader{}, false
	}
	l := Leader{ID: manifests.IDOf(u), health: Assess(u, env), selector: configSelector(u), paused: nested.Bool(u.Object, "spec", "paused")}
	for _, source := range nested.Maps(u.Object, "status", "configuration", "source") {
		l.rolledOut = append(l.rolledOut, text(source["name"]))
	}
	return l, true
}

// configSelector selects nothing if the selector of a pool is empty or invalid.
func configSelector(pool *unstructured.Unstructured) labels.Selector {
	selector, ok := manifests.ParseSelector(nested.Map(pool.Object, "spec", "machineConfigSelector"))
	if !ok || selector.Empty() {
		return labels.Nothing()
	}
	return selector
}

// Following returns the health of an object whose assessment follows other objects.
func (a Assessment) Following(leaders Leaders) Assessment {
	var result Assessment
	switch leader, found := leaders[a.Follows]; {
	case a.Config != nil:
		result = a.Config.rollout(leaders)
	case !found:
		result = progressing("%s %s does not exist yet", a.Follows.Kind, a.Follows.Name)
	case leader.health.Status == Healthy:
		result = healthy("")
	default:
		result = Assessment{Status: leader.health.Status, Message: a.Follows.Kind + " " + a.Follows.Name + ": " + leader.health.Message}
	}
	return Assessment{Status: result.Status, Message: bounded(result.Message), Follows: a.Follows, Config: a.Config}
}

// NodeConfig identifies a MachineConfig for the pools.
type NodeConfig struct {
	name   string
	labels labels.Set
}

// machineConfig defers to the pools, because a MachineConfig has no status.
func machineConfig(u *unstructured.Unstructured, env Environment) Assessment {
	if env.Simulated {
		return notProvable("the Machine Config Operator does not run on a simulated cluster")
	}
	pools := manifests.NewID(openshift.MachineConfigPool, "", "")
	return Assessment{Follows: pools, Config: &NodeConfig{name: u.GetName(), labels: u.GetLabels()}}.Following(nil)
}

// rollout requires that each pool that selects the MachineConfig lists it. Updated is not enough,
// because it stays True until the pool has noticed a new MachineConfig.
func (c *NodeConfig) rollout(leaders Leaders) Assessment {
	var pools []Leader
	for _, l := range leaders {
		if l.selector != nil {
			pools = append(pools, l)
		}
	}
	if len(pools) == 0 {
		return progressing("no MachineConfigPool exists yet")
	}
	pools = slices.DeleteFunc(pools, func(l Leader) bool { return !l.selector.Matches(c.labels) })
	if len(pools) == 0 {
		return healthy("no MachineConfigPool selects it")
	}
	slices.SortFunc(pools, func(a, b Leader) int { return cmp.Compare(a.ID.Name, b.ID.Name) })
	result := healthy("")
	for _, pool := range pools {
		switch listed := slices.Contains(pool.rolledOut, c.name); {
		case pool.health.Status != Healthy:
			return progressing("MachineConfigPool %s: %s", pool.ID.Name, pool.health.Message)
		case !listed && pool.paused:
			result = healthy("not rolled out: MachineConfigPool %s is paused", pool.ID.Name)
		case !listed:
			return progressing("MachineConfigPool %s has not rolled it out yet", pool.ID.Name)
		}
	}
	return result
}
