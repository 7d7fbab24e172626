// Package health assesses the health of live objects. The result depends only on the object and
// the given Environment.
//
// The default is kstatus (fluxcd/cli-utils), which checks the observed generation, the
// conditions Reconciling, Stalled and Ready, and replica counts. Some kinds have their own
// rules, because kstatus is too lenient for a rebuild (a started Job, a failed Pod, a Service
// without an address) or never satisfied (a claim that waits for its first pod). A rule of the
// repository for an object, in CEL or Lua, replaces all of these.
package health

import (
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	"github.com/refloat-dev/refloat/manifests/kinds/openshift"
)

// Status is the health status of an object.
type Status string

const (
	// Healthy objects have reached their desired state, or a valid end state such as a
	// suspended Job.
	Healthy Status = "Healthy"
	// Progressing objects are not ready yet but can become ready.
	Progressing Status = "Progressing"
	// Failed objects do not become ready without a change.
	Failed Status = "Failed"
	// NotProvable objects depend on code that does not run on a simulated cluster, or whose image
	// refloat try cannot pull, or have a status that no rule can read. They are counted separately from healthy
	// and failed objects.
	NotProvable Status = "NotProvable"
	// NotReported objects have a kind with a status, but no controller wrote one in time.
	// Nothing waits for them. They are counted separately from healthy objects, because their
	// health is unknown.
	NotReported Status = "NotReported"
	// Missing objects do not exist.
	Missing Status = "Missing"
)

// Settled reports whether there is nothing left to wait for.
func (s Status) Settled() bool { return s == Healthy || s == NotProvable || s == NotReported }

// Assessment is a status with an explanation. A Healthy object has a message only if there is
// something to note, such as that it is suspended.
type Assessment struct {
	Status  Status
	Message string
	// Settles is the status that applies after some time if the object does not change. It is
	// usually nil. No watch event announces it, so the caller must check the time.
	Settles *Settled
	// Follows is the object whose health decides, or empty. Without a name, it stands for all objects
	// of its kind. The caller must read them and call Following.
	Follows manifests.ID
	// Crashed is true for a Job that failed because its pods did. They may be deleted already.
	Crashed bool
	// InstallPlan is the name of the InstallPlan whose approval a Subscription waits for.
	InstallPlan string
	// Config is set for a MachineConfig.
	Config *NodeConfig
}

// Settled is a status that applies from a certain time.
type Settled struct {
	At      time.Time
	Status  Status
	Message string
}

// DefaultSettle is how long an operator can take to report on a new object.
const DefaultSettle = 30 * time.Second

// Environment contains the information about the cluster that an assessment needs.
type Environment struct {
	// Simulated is true if the cluster runs no containers.
	Simulated bool
	// StatusSubresource reports whether a custom kind has a status subresource. An operator is
	// then expected to write the status. Optional: nil means unknown.
	StatusSubresource func(schema.GroupVersionKind) bool
	// WaitsForConsumer reports whether a StorageClass binds a claim only when a pod uses it. An
	// empty name means the default class. Optional: nil means no, and a claim without a pod
	// then stays Progressing.
	WaitsForConsumer func(storageClass string) bool
	// Check returns the health rule of the repository for an object, or nil. Optional.
	Check func(manifests.ID) *manifests.HealthCheck
	// Now enables the settle time. During this time after the creation of an object, a missing
	// report or a failed check can still change. If Now is zero, the current state is final.
	Now time.Time
	// Settle is the settle time. 0 means DefaultSettle.
	Settle time.Duration
}

// youngUntil returns when the settle time of an object ends. The second result is false if it
// has ended.
func (e Environment) youngUntil(u *unstructured.Unstructured) (time.Time, bool) {
	if e.Now.IsZero() {
		return time.Time{}, false
	}
	settle := e.Settle
	if settle <= 0 {
		settle = DefaultSettle
	}
	created := u.GetCreationTimestamp().Time
	if created.IsZero() || created.After(e.Now) { // not created yet, or the clock of the server is ahead
		created = e.Now
	}
	until := created.Add(settle)
	return until, until.After(e.Now)
}

// settling returns Progressing during the settle time, and then the given assessment.
func (e Environment) settling(u *unstructured.Unstructured, then Assessment) Assessment {
	until, young := e.youngUntil(u)
	if !young {
		return then
	}
	then.Message = bounded(then.Message)
	return Assessment{Status: Progressing, Message: then.Message, Settles: &Settled{At: until, Status: then.Status, Message: then.Message}}
}

// Assess returns the health of a live object. Nil means that the object does not exist.
func Assess(u *unstructured.Unstructured, env Environment) Assessment {
	if u == nil || len(u.Object) == 0 {
		return Assessment{Status: Missing, Message: "it does not exist"}
	}
	a := assess(u, env)
	a.Message = bounded(a.Message)
	return a
}

func assess(u *unstructured.Unstructured, env Environment) Assessment {
	if u.GetDeletionTimestamp() != nil {
		return progressing("it is being deleted%s", finalizers(u))
	}
	if a, lagging := generationLag(u); lagging {
		return a
	}
	if env.Check != nil {
		if c := env.Check(manifests.IDOf(u)); c != nil {
			return checked(u, env, c)
		}
	}
	gk := u.GroupVersionKind().GroupKind()
	if rule, ok := rules[gk]; ok {
		return rule(u, env)
	}
	if builtin.Lookup(gk) == nil {
		return custom(u, env)
	}
	if h := kinds.Of(gk).Health; h != nil {
		return byProduct(u, h)
	}
	return fromKstatus(u)
}

// rules replace kstatus for some kinds. They are not called for objects that are being deleted
// or whose controller has not observed the latest generation.
var rules = map[schema.GroupKind]func(*unstructured.Unstructured, Environment) Assessment{
	index.Namespace:                   namespace,
	index.Volume:                      volume,
	index.Claim:                       claim,
	{Kind: "Pod"}:                     pod,
	{Kind: "ReplicationController"}:   replicationController,
	index.Service:                     service,
	index.Deployment:                  deployment,
	index.StatefulSet:                 statefulSet,
	index.Job:                         job,
	{Group: "batch", Kind: "CronJob"}: cronJob,
	{Group: "autoscaling", Kind: "HorizontalPodAutoscaler"}: autoscaler,
	index.Ingress:            ingress,
	index.APIService:         apiService,
	index.CRD:                definition,
	index.MutatingWebhooks:   webhooks,
	index.ValidatingWebhooks: webhooks,

	{Group: "admissionregistration.k8s.io", Kind: "MutatingAdmissionPolicyBinding"}: mutatingPolicy,

	openshift.Subscription:          subscription,
	openshift.ClusterServiceVersion: serviceVersion,
	openshift.MachineConfig:         machineConfig,
}
