package kinds

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/text"
)

// ExternalType is the type of a resource outside of the cluster.
type ExternalType string

const (
	// Machine is a node of the cluster.
	Machine ExternalType = "Machine"
	// CloudResource is a resource of a cloud, such as a database.
	CloudResource ExternalType = "CloudResource"
	// Cluster is another cluster that this cluster manages.
	Cluster ExternalType = "Cluster"
	// Device is the registration of a pod in another network.
	Device ExternalType = "Device"
	// DNSName is a record in a DNS zone. Its controller sets no finalizer.
	DNSName ExternalType = "DNSName"
)

// External says what objects stand for outside of their cluster. Only their controller can delete that,
// so a teardown deletes these objects while it still runs.
type External struct {
	Type ExternalType `json:"type"`
	// Categories select the kinds in place of the entry's patterns, if the API server lists any for a kind.
	Categories []string `json:"categories"`
	// Composes is true if the objects stand for nothing themselves, but create and recreate others that do.
	Composes bool `json:"composes"`
	// Child is the path of a reference to the object that it creates, if that has no owner reference.
	Child Path `json:"child"`
	// DeadlineAnnotation takes the time after which the controller of a Machine no longer waits for its pods.
	DeadlineAnnotation string `json:"deadlineAnnotation"`
	// ByKindName is true if kinds with names such as Subnet hold no data, and those such as Role are identities.
	ByKindName bool `json:"byKindName"`
	// ID is the ID of the resource.
	ID Template `json:"id"`
	// FoundByID is true if the next cluster finds a kept resource only if its manifest has the ID, unless that is
	// the name of the object.
	FoundByID bool `json:"foundByID"`
	// KeptIf are the cases in which the resource outlives its object. Keep tells users how to get one.
	KeptIf []Retention `json:"keptIf"`
	Keep   string      `json:"keep"`
}

// Retention is a case in which a controller does not delete a resource.
type Retention struct {
	When Condition `json:"when"`
	Why  string    `json:"why"`
}

// ExternalKind is a kind whose objects stand for external resources, or create objects that do.
type ExternalKind struct {
	schema.GroupKind
	*External
}

// ExternalOf returns how a kind relates to external resources; nil if it has none. categories come from
// the API server's discovery.
func ExternalOf(gk schema.GroupKind, categories []string) *ExternalKind {
	for _, e := range current().entries {
		if e.External == nil {
			continue
		}
		matches := e.matches(gk)
		if wanted := e.External.Categories; len(wanted) > 0 && len(categories) > 0 {
			matches = text.Overlap(wanted, categories)
		}
		if matches {
			return &ExternalKind{GroupKind: gk, External: e.External}
		}
	}
	return nil
}

// Stays returns why the resource outlives its object; empty if it is deleted with it. A condition that
// cannot be evaluated does not hold, so that the resource counts as a loss.
func (x *External) Stays(o *unstructured.Unstructured, namespaceAnnotations map[string]string) string {
	for _, r := range x.KeptIf {
		if holds, _ := r.When.Holds(o, namespaceAnnotations); holds {
			return r.Why
		}
	}
	return ""
}

// HoldsData reports whether deleting such a resource can lose something that is not in Git:
// data, an address that others use, or the nodes of another cluster.
func (k *ExternalKind) HoldsData() bool {
	return k.mayHoldData() && !k.endsWith(plain...)
}

// IsIdentity reports whether the resources are roles or accounts. They cost nothing, and a new one has another ID or
// lacks what others have granted to the old one.
func (k *ExternalKind) IsIdentity() bool { return k.endsWith("Role", "ServiceAccount", "Identity") }

func (k *ExternalKind) endsWith(names ...string) bool {
	return k.ByKindName && slices.ContainsFunc(names, func(end string) bool { return strings.HasSuffix(k.Kind, end) })
}

func (x *External) mayHoldData() bool {
	return !x.Composes && (x.Type == CloudResource || x.Type == Cluster)
}

// Unfound returns the field that a manifest lacks for the next cluster to find the kept resource of a live object,
// with its value. It is empty if there is none. manifest is nil if another object created the live one.
func (x *External) Unfound(live *unstructured.Unstructured, manifest map[string]any) string {
	id := x.ID.Text(live.Object)
	byName := id == live.GetName() && live.GetGenerateName() == ""
	if !x.FoundByID || id == "" || byName || id == x.ID.Text(manifest) {
		return ""
	}
	_, field, _ := x.ID.split()
	return string(field) + ": " + id
}

// plain kinds are permissions, networks and settings, which a controller can recreate from the
// object. Each entry is a suffix, because projects use different prefixes for the same thing.
var plain = []string{
	"Policy", "PolicyAttachment", "Attachment", "Association", "Rule", "RoleAssignment", "Binding", "Member", "Permission", "Grant",
	"InstanceProfile", "FederatedIdentityCredential", "OpenIDConnectProvider",
	"ParameterGroup", "SubnetGroup", "OptionGroup", "SecurityGroup", "TargetGroup", "PlacementGroup",
	"Network", "Subnet", "Subnetwork", "VPC", "Vpc", "VPCEndpoint", "VPCPeeringConnection", "RouteTable",
	"Route", "Router", "RouterNAT", "InternetGateway", "NATGateway", "NatGateway",
	"NetworkACL", "NetworkInterface", "NetworkPeering", "Firewall",
	"LB", "ELB", "LoadBalancer", "Listener", "HealthCheck", "LaunchTemplate", "LaunchConfiguration", "Alarm", "Dashboard",
}
