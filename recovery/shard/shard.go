// Package shard divides the plans between controllers. A shard is a manager with a label selector and a Lease of its
// own. It checks its plans, and carries out their runs once they have started.
//
// Whatever needs a view of all plans stays with the coordinator: schedules, failover policies with their breaker,
// notifications, and the decision that a run may start. So limits and spec.after hold across shards without any
// protocol between them. Locks, budgets and epochs are in the API server.
package shard

import (
	"strconv"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery/queue"
)

// Awaited is what a run waits for while its shard has no controller.
func Awaited(name string) string {
	return "a controller for shard " + name + "; none renews Lease " + Role{Name: name}.Lease()
}

// Of returns the shard of an object; empty if it has none.
func Of(o metav1.Object) string { return o.GetLabels()[keys.LabelShard] }

// Role is what one process does. The zero value is a controller without shards.
type Role struct {
	// Shards is the number of shards, in the coordinator.
	Shards int
	// Name is set in a shard.
	Name string
}

// Coordinates reports whether the process is the coordinator of shards.
func (r Role) Coordinates() bool { return r.Shards > 0 }

// IsShard reports whether the process is a shard.
func (r Role) IsShard() bool { return r.Name != "" }

// Has reports whether the coordinator has a shard with this name.
func (r Role) Has(name string) bool { return Valid(name) && number(name) < r.Shards }

// Valid reports whether a shard can have this name.
func Valid(name string) bool { return number(name) >= 0 && strconv.Itoa(number(name)) == name }

func number(name string) int {
	n, _ := strconv.Atoi(name) // Valid finds the error
	return n
}

// CarriesOut reports whether the process works on a run. If the label of a run changes, the next process takes it
// over with a new epoch, as after a restart. The coordinator keeps the runs that have no shard.
func (r Role) CarriesOut(run *v1beta1.RecoveryRun) bool {
	started := run.Status.StartedAt != nil
	if r.IsShard() {
		return started && Of(run) == r.Name
	}
	return !started || !r.Has(Of(run))
}

// Checks reports whether the process checks a plan.
func (r Role) Checks(plan *v1beta1.RecoveryPlan) bool {
	return !r.Coordinates() && (!r.IsShard() || Of(plan) == r.Name)
}

// Lease returns the name of the Lease with which the processes of this role elect a leader.
func (r Role) Lease() string {
	if r.IsShard() {
		return "shard-" + r.Name + ".controller.refloat.dev"
	}
	return "controller.refloat.dev"
}

// Labels returns those that the process gives to the Clusters of its runs, so that it can watch only these.
func (r Role) Labels() map[string]string {
	if !r.IsShard() {
		return nil
	}
	return map[string]string{keys.LabelShard: r.Name}
}

// Cached configures the cache of the process. config reaches the management cluster, to find its version of Cluster API.
func (r Role) Cached(config *rest.Config) (map[client.Object]cache.ByObject, error) {
	all := queue.Cached()
	if !r.IsShard() {
		return all, nil
	}
	c, err := client.New(config, client.Options{})
	if err != nil {
		return nil, err
	}
	own := labels.SelectorFromSet(r.Labels())
	for runs, o := range all {
		requirements, _ := own.Requirements()
		o.Label = o.Label.Add(requirements...)
		all[runs] = o
	}
	all[&v1beta1.RecoveryPlan{}], all[capi.ClusterMetadata(c.RESTMapper())] = cache.ByObject{Label: own}, cache.ByObject{Label: own}
	return all, nil
}
