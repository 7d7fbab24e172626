package drill

import (
	"cmp"
	"fmt"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
)

// Version is the version of the rules. It is part of the digest of a drill, because another
// version can return other objects for the same commit.
const Version = 7

// Action is how a drill treats an object.
type Action string

const (
	// Keep does not change the object.
	Keep Action = "Keep"
	// ScaleToZero applies the object but runs no pods.
	ScaleToZero Action = "ScaleToZero"
	// Suspend sets spec.suspend.
	Suspend Action = "Suspend"
	// Omit removes the object from the drill.
	Omit Action = "Omit"
)

// Override selects objects and sets how they are treated.
type Override struct {
	manifests.Pattern
	Action Action
	// Reason is recorded in the changes.
	Reason string
}

// why returns the reason for a change.
func (o *Override) why() string {
	const why = "set in spec.drill.overrides of the plan"
	if o.Reason == "" {
		return why
	}
	return why + ": " + o.Reason
}

// Destination is an external destination to which a drill can connect.
type Destination struct {
	CIDR string
	// Ports are TCP ports. An empty list allows all ports and protocols.
	Ports []int32
}

// Options contains the drill settings of the plan and information about the cluster.
type Options struct {
	// Overrides come before the rules. The first one that matches an object applies.
	Overrides []Override
	// OpenEgress allows all outgoing connections.
	OpenEgress bool
	// Destinations are allowed even if OpenEgress is false.
	Destinations []Destination
	// Networks are the known pod and Service CIDRs of the cluster.
	Networks []string
	// OlderThan130 is true if the cluster is older than Kubernetes 1.30. It then cannot reject
	// load balancers with an admission policy.
	OlderThan130 bool
	// APIPorts are the ports of the cluster's API server. Empty means 6443.
	APIPorts []int32
	// OtherNodes is true if the drill does not run on the nodes that the manifests are written for.
	// Workloads, also those that the plan keeps, then select nodes only by platform.
	OtherNodes bool
	// Temporary is true in the sandbox of refloat try or refloat demo, whose plan opens egress only because it has no
	// network to close. Unknown kinds then need no consent, and a custom resource with cloud credentials is omitted.
	Temporary bool
	// Restores are the kinds with which the drill restores data. Their controllers run, without a cloud identity.
	Restores []schema.GroupKind
	// LiveServers are the addresses of the real cluster's API server, and OtherServers those of other clusters.
	// The drill cannot connect to them.
	LiveServers, OtherServers []string
	// Elsewhere are objects that reach the drill in another way, or are only read. Overrides can name them.
	Elsewhere []manifests.ID
	// MayInitialize is set for the add-ons of the cluster path. It reports whether a workload that nodes wait for can run.
	// If not, the drill is refused, because it would get no nodes.
	MayInitialize func(manifests.Object) bool
	// BootstrapSecrets contains the keys of the bootstrap Secrets.
	BootstrapSecrets map[manifests.ID][]string
}

// OverrideOf returns the first override that matches an object, or nil.
func (o Options) OverrideOf(id manifests.ID) *Override {
	for i := range o.Overrides {
		if o.Overrides[i].Matches(id) {
			return &o.Overrides[i]
		}
	}
	return nil
}

// Keeps reports whether the plan keeps an object unchanged.
func (o Options) Keeps(id manifests.ID) bool {
	by := o.OverrideOf(id)
	return by != nil && by.Action == Keep
}

// Change is a difference between the drill and the manifests.
type Change struct {
	Object manifests.ID `json:"object"`
	// Origin is the place of the object in the repository. It is empty for added objects.
	Origin string `json:"origin,omitempty"`
	// Rule is the name of the rule, in one word.
	Rule string `json:"rule"`
	// Change completes a sentence that starts with the object. Why is the reason.
	Change string `json:"change"`
	Why    string `json:"why,omitempty"`
	// Demand has the node labels or the device that a change of NodesRule removes. Reports do not store it.
	Demand string `json:"-"`
}

// String returns the change as a sentence.
func (c Change) String() string {
	s := fmt.Sprintf("%s %s (%s)", c.Object, c.Change, c.Rule)
	if c.Why != "" {
		s += ": " + c.Why
	}
	return s
}

// Result contains the objects for a drill.
type Result struct {
	Objects []manifests.Object
	Units   []manifests.Unit
	// Changes are in the order of the objects.
	Changes []Change
	// Warnings describe problems that the rules cannot check.
	Warnings []string
}

// Refusal returns the problem of an object that prevents a drill. why is the reason why it is dangerous, and instead says
// how to fix the setting in the plan.
func Refusal(id manifests.ID, at manifests.Origin, why, instead string) manifests.Problem {
	return manifests.Problem{Object: id, Origin: at, Message: fmt.Sprintf("%s %s: %s", id, why, instead)}
}

// Uncovered is like Refusal for an object that has no setting in the plan. It suggests an action.
func Uncovered(id manifests.ID, at manifests.Origin, why string, action Action) manifests.Problem {
	return Refusal(id, at, why+", and no drill rule covers it", disableOrKeep(id, cmp.Or(action, ScaleToZero)))
}

// disableOrKeep returns how to set in the plan what a drill does with an object.
func disableOrKeep(id manifests.ID, action Action) string {
	return fmt.Sprintf("add %s to spec.drill.overrides of the plan, or use action: Keep and a reason", entryFor(id, action))
}

// entryFor returns the entry of spec.drill.overrides for an object.
func entryFor(id manifests.ID, action Action) string {
	namespace := ""
	if id.Namespace != "" {
		namespace = "namespace: " + id.Namespace + ", "
	}
	return fmt.Sprintf("{kind: %s, %sname: %s, action: %s}", id.Kind, namespace, id.Name, action)
}
