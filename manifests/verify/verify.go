package verify

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/client-go/rest"
	"k8s.io/klog/v2"
	"k8s.io/utils/clock"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/redact"
)

// Manager is the field manager for dry runs in thorough mode. It owns no fields.
const Manager = "refloat-verify"

// MostChanges is the number of fields after which Options.AllChanges stops comparing an object.
const MostChanges = mostDifferences

// Options of Verify.
type Options struct {
	Config *rest.Config
	// Ask is the configuration for dry runs, which need write permission. Nil means Config.
	Ask *rest.Config
	// Thorough sends a dry run for every object, with a separate field manager, instead of
	// relying on the local comparison.
	Thorough bool
	// AllChanges lists up to 200 fields of a changed object, not five.
	AllChanges bool
	// Simulated is true if the cluster runs no containers.
	Simulated bool
	// Partial is as in apply.Options.
	Partial bool
	// Expected lists objects that are not in the repository but belong to the cluster, for
	// example bootstrap Secrets.
	Expected []manifests.ID
	// Makers are the Flux and Argo CD objects that will apply nothing besides the rendered objects. The marks of any
	// other one explain an object, if that one exists.
	Makers map[manifests.ID]manifests.Maker
	// Inventory is that of an earlier report about the new cluster. Without one, the objects of
	// Kubernetes are recognized by their names, labels and field managers.
	Inventory *Inventory
	// MatchTimeout is how long the cluster may take to match. 0 means one comparison.
	MatchTimeout time.Duration
	// StableFor is how long the objects must stay healthy after a successful comparison. The
	// comparison is then repeated. 0 means no wait.
	StableFor time.Duration
	// Unproven objects count as not provable while they are not healthy. The value is the reason.
	Unproven map[manifests.ID]string
	// Tell is called with the reason for a wait. Optional.
	Tell func(Wait)
	// Listing requests all live objects and more details about changes. Nil means only the
	// report.
	Listing *Listing
	// Confidential texts do not appear in findings, nor do values of Secrets in the cluster and
	// values that look like credentials. Nil means no texts.
	Confidential *redact.Texts
	// Clock is used for delays between retries. Nil means real time.
	Clock clock.Clock
	Log   logr.Logger

	// asker sends the dry runs. Nil means the client that reads.
	asker *cluster.Client
}

// Finding is a result for one object.
type Finding struct {
	ID manifests.ID
	// Origin is empty for objects that are not in the repository.
	Origin manifests.Origin
	// Detail describes the result with field paths and values. Values of Secrets are omitted.
	Detail string
	// Progressing is true for an unhealthy object that may still become healthy by itself.
	Progressing bool
	// Unpulled are the images without which the object is not provable.
	Unpulled []string
	// Rule is the rule that exempts the object or its fields. Only set for exempt findings.
	Rule string
	// Changes are the fields that differ. Only set for changed findings. There are at most
	// five, or 200 with a listing.
	Changes []Change
	// Incomparable is true if the object could not be compared.
	Incomparable bool
}

// Change is a field that differs from the rendered one.
type Change struct {
	// Path is the path of the field, for example spec.template.spec.containers[0].image.
	Path string `json:"path"`
	// Rendered and Live are the values as JSON. Long values are shortened. They are empty for
	// missing fields and for confidential values.
	Rendered string `json:"rendered,omitempty"`
	Live     string `json:"live,omitempty"`
	// Manager and Time are the last change of the field according to managedFields. They are
	// empty if no manager owns the field.
	Manager string    `json:"manager,omitempty"`
	Time    time.Time `json:"time,omitzero"`
	// Addition is true if the value was added to a pod or to a role or binding.
	Addition bool `json:"-"`
}

// Group counts live objects that are not in the repository but belong to the cluster.
type Group struct {
	Class  Class
	Reason string
	Count  int
	// Example is the object with the lowest ID.
	Example manifests.ID
}

// Report is the result of a verification. Each rendered object is counted once in Matched,
// Skipped, Missing or Changed. Each existing one is also counted once in Healthy, Unhealthy,
// NotProvable, NotReported or, for its health, Exempt. The lists are sorted by ID.
type Report struct {
	// Rendered is the number of rendered objects.
	Rendered int
	// Matched objects exist with all rendered fields, except for fields that a rule exempts.
	Matched int
	// Skipped objects do not need to exist because of a rule. See Exempt.
	Skipped int
	// Healthy objects are healthy according to package health.
	Healthy int
	// Missing objects do not exist.
	Missing []Finding
	// Changed objects differ from what was rendered, or could not be compared.
	Changed []Finding
	// Extra objects are not rendered, expected, derived or created by Kubernetes.
	Extra []Finding
	// Unhealthy objects exist but are not healthy.
	Unhealthy []Finding
	// NotProvable objects depend on code that does not run on a simulated cluster, or with Partial.
	NotProvable []Finding
	// NotReported objects have a kind with a status, but no controller wrote one. Their health
	// is unknown.
	NotReported []Finding
	// Weak objects count as matched, but only their rendered fields could be compared. The
	// server's defaults were not checked.
	Weak []Finding
	// Exempt contains all exemptions that had an effect: objects that were not looked up,
	// fields that differ, or ignored health. An object can occur more than once.
	Exempt []Finding
	// Others contains the remaining live objects, grouped by reason.
	Others []Group
	// Thorough is true if every object was compared with a dry run.
	Thorough bool
	// ClusterID is the UID of the namespace kube-system.
	ClusterID string
	// ByInventory is true if Options.Inventory applies to the cluster and was used.
	ByInventory bool
	// Inventory is what looks like the objects of Kubernetes now. Keep it if the cluster is new.
	Inventory Inventory
	// StableFor is how long the objects stayed healthy after the comparison.
	StableFor time.Duration
}

// Clean reports whether all rendered objects match or are exempt, and none is known to be
// unhealthy. Extra objects do not matter. If all objects are exempt, the result is false,
// because nothing was compared.
func (r *Report) Clean() bool {
	return r.Matched > 0 && r.Matched+r.Skipped == r.Rendered &&
		len(r.Missing) == 0 && len(r.Changed) == 0 && len(r.Unhealthy) == 0
}

// ErrNothing means that there were no objects to verify.
var ErrNothing = errors.New("no rendered objects to verify")

// Verify compares the objects with the cluster. If a part of the cluster cannot be read, it
// returns an error and no report.
func Verify(ctx context.Context, objects []manifests.Object, o Options) (*Report, error) {
	if len(objects) == 0 {
		return nil, ErrNothing
	}
	if o.Clock == nil {
		o.Clock = clock.RealClock{}
	}
	client, err := cluster.New(o.Config)
	if err != nil {
		return nil, err
	}
	defer client.Close()
	if o.Ask != nil {
		if o.asker, err = cluster.New(o.Ask); err != nil {
			return nil, err
		}
		defer o.asker.Close()
	}
	report, err := verifyUntilMatch(ctx, newTarget(objects, o, client))
	if err != nil || o.StableFor <= 0 || !report.Clean() {
		return report, err
	}

	// Wait until the objects have stayed healthy, and compare them again. Objects that became
	// unhealthy are reported as unhealthy, even if they have recovered.
	watch := &stabilityWatch{target: newTarget(objects, o, client), events: make(chan watchEvent)}
	if err := watch.prepare(klog.NewContext(ctx, o.Log.V(1))); err != nil {
		return nil, fmt.Errorf("verify the cluster: %w", err)
	}
	unstable, err := watch.settle(ctx)
	if err != nil {
		return nil, fmt.Errorf("wait until the cluster is stable: %w", err)
	}
	report, err = verifyOnce(ctx, watch.target)
	if err != nil {
		return nil, err
	}
	if len(unstable) > 0 {
		report.Unhealthy = append(report.Unhealthy, unstable...)
		return report, nil
	}
	report.StableFor = o.StableFor
	return report, nil
}

// verifyOnce compares with a new verifier, because the kinds of the cluster may have changed.
func verifyOnce(ctx context.Context, t *target) (*Report, error) {
	v := newVerifier(t.objects, t.Options, t.client)
	if err := v.run(klog.NewContext(ctx, v.Log.V(1))); err != nil {
		return nil, fmt.Errorf("verify the cluster: %w", err)
	}
	return v.recorder.finish(), nil
}

// dryRunsAtOnce saturates a control plane with 2 cores.
const dryRunsAtOnce = 16
