package probe

import (
	"context"
	"errors"
	"fmt"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery/detect"
)

const (
	// Timeout is for one request. A server that answers within it is slow, not dead.
	Timeout = 10 * time.Second
	// Longest is the maximum duration of one probe: a readiness check and a write.
	Longest = 2 * Timeout
	// watchLasts limits one watch; the API server ends it.
	watchLasts = 10 * time.Minute
	// soonest is the minimum time between two probes, even if connections keep breaking.
	soonest = 250 * time.Millisecond
	// leaseHolder is written into the Lease, to show who renews it.
	leaseHolder = "refloat-controller"
)

// Access is the access to a cluster. Connect returns the administrator's credentials. AssumeRole uses
// them to create credentials with only the prober's permissions. Both may fail at any time.
type Access struct {
	Connect func(context.Context) (*rest.Config, error)
	// Identity returns the expected UID of namespace kube-system; empty for any.
	Identity   func(context.Context) (types.UID, error)
	AssumeRole func(context.Context, *rest.Config) (*rest.Config, error)
}

// APIServer probes one API server until its context ends.
type APIServer struct {
	Access   Access
	Interval time.Duration
	Clock    clock.WithTicker
	// Report receives every reading. It must not block.
	Report func(detect.Reading)

	limited *kubernetes.Clientset
	// broken signals that the watch ended. The next probe then starts at once.
	broken chan struct{}
}

// Run probes until the context ends.
func (a *APIServer) Run(ctx context.Context) {
	a.broken = make(chan struct{}, 1)
	watching := func() {}
	defer func() { watching() }()
	last := detect.Unknown
	for {
		asked := a.Clock.Now()
		access := a.limited
		kind, message := a.ask(ctx)
		if ctx.Err() != nil {
			return
		}
		a.Report(detect.Reading{At: a.Clock.Now(), Kind: kind, Message: message})
		if a.limited != nil && a.limited != access {
			watching()
			watching = a.watch(ctx, a.limited)
		}
		wait := a.Interval
		if last == detect.Alive && kind != detect.Alive {
			wait = soonest // the broken connection does not show whether a new one would work
		}
		last = kind
		if !a.pause(ctx, asked, wait) {
			return
		}
	}
}

// pause waits until the next probe is due or the watch ends.
func (a *APIServer) pause(ctx context.Context, asked time.Time, wait time.Duration) bool {
	timer := a.Clock.NewTimer(max(wait-a.Clock.Since(asked), 0))
	defer timer.Stop()
	select {
	case <-ctx.Done():
		return false
	case <-timer.C():
		return true
	case <-a.broken:
		return sleep(ctx, a.Clock, soonest-a.Clock.Since(asked))
	}
}

// ask probes once. Without credentials, the first request is anonymous: a dead server can be
// recognized without them.
func (a *APIServer) ask(ctx context.Context) (detect.Kind, string) {
	if a.limited == nil {
		if kind, message, ok := a.open(ctx); !ok {
			return kind, message
		}
	}
	err := readyz(ctx, a.limited)
	if err == nil {
		err = within(ctx, a.keepLease)
	}
	kind, message := Classify(err)
	if kind == detect.Unknown {
		a.limited = nil // the cluster may be another incarnation, or the token expired or lost its permissions
	}
	return kind, message
}

func within(ctx context.Context, request func(context.Context) error) error {
	ctx, cancel := context.WithTimeout(ctx, Timeout)
	defer cancel()
	return request(ctx)
}

func readyz(ctx context.Context, access kubernetes.Interface) error {
	return within(ctx, func(ctx context.Context) error {
		return access.Discovery().RESTClient().Get().AbsPath("/readyz").Do(ctx).Error()
	})
}

// open gets the prober's credentials. If that fails, it returns what the failure shows about the
// cluster.
func (a *APIServer) open(ctx context.Context) (detect.Kind, string, bool) {
	var admin, limited *rest.Config
	err := within(ctx, func(ctx context.Context) (err error) { admin, err = a.Access.Connect(ctx); return err })
	if err != nil {
		return detect.Unknown, "no access to it: " + line(err.Error()), false
	}
	anonymous, err := kubernetes.NewForConfig(unlimited(rest.AnonymousClientConfig(admin)))
	if err != nil {
		return detect.Unknown, "its kubeconfig is invalid", false
	}
	if err = readyz(ctx, anonymous); err != nil && !apierrors.IsUnauthorized(err) && !apierrors.IsForbidden(err) {
		if kind, message := Classify(err); kind != detect.Alive {
			return kind, message, false
		}
	}
	err = within(ctx, func(ctx context.Context) (err error) { limited, err = a.Access.AssumeRole(ctx, admin); return err })
	if changed, lost := errors.AsType[*capi.IdentityChangedError](err); lost {
		return detect.Dead, dataGone(changed.Got, changed.Want), false
	}
	if err != nil {
		return detect.Unknown, "it issues no credentials for the probe: " + line(err.Error()), false
	}
	access, err := kubernetes.NewForConfig(unlimited(limited))
	if err != nil {
		return detect.Unknown, "the credentials for the probe are invalid", false
	}
	switch kind, message := a.identify(ctx, access); kind {
	case detect.Alive:
	case detect.NoAnswer: // it answered just before, so it is only slow
		return detect.Unknown, "its identity could not be read in time", false
	case detect.Unknown, detect.Dead, detect.Blind:
		return kind, message, false
	}
	a.limited = access
	return detect.Alive, "", true
}

// identify checks that this is the expected cluster. A cluster that lost its data answers with the
// same name and the same certificates, but is empty.
func (a *APIServer) identify(ctx context.Context, access kubernetes.Interface) (detect.Kind, string) {
	want, err := a.Access.Identity(ctx)
	if err != nil {
		return detect.Unknown, "its expected identity is unknown: " + line(err.Error())
	}
	var system *corev1.Namespace
	err = within(ctx, func(ctx context.Context) (err error) {
		system, err = access.CoreV1().Namespaces().Get(ctx, metav1.NamespaceSystem, metav1.GetOptions{})
		return err
	})
	if err != nil {
		return Classify(err)
	}
	if want != "" && system.UID != want {
		return detect.Dead, dataGone(system.UID, want)
	}
	return detect.Alive, ""
}

func dataGone(got, want types.UID) string {
	return fmt.Sprintf("it lost its data and is now another cluster (kube-system UID %s, not %s)", got, want)
}

func unlimited(config *rest.Config) *rest.Config {
	config.QPS = -1
	return config
}

// keepLease renews a Lease, because an API server without etcd still answers some reads.
func (a *APIServer) keepLease(ctx context.Context) error {
	leases := a.limited.CoordinationV1().Leases(metav1.NamespaceSystem)
	renewed := new(metav1.NewMicroTime(a.Clock.Now()))
	patch := fmt.Appendf(nil, `{"spec":{"renewTime":%q,"holderIdentity":%q}}`, renewed.UTC().Format(metav1.RFC3339Micro), leaseHolder)
	_, err := leases.Patch(ctx, capi.ProbeLease, types.MergePatchType, patch, metav1.PatchOptions{})
	if !apierrors.IsNotFound(err) {
		return err
	}
	lease := &coordinationv1.Lease{
		Name: capi.ProbeLease, Labels: map[string]string{keys.LabelAccess: "true"},
		Spec: coordinationv1.LeaseSpec{RenewTime: renewed, HolderIdentity: new(leaseHolder)},
	}
	_, err = leases.Create(ctx, lease, metav1.CreateOptions{})
	if apierrors.IsAlreadyExists(err) {
		return nil
	}
	return err
}

// watch keeps a watch open on the Lease. When its connection breaks, the next probe starts at once.
// The returned function ends the watch.
func (a *APIServer) watch(ctx context.Context, access kubernetes.Interface) context.CancelFunc {
	ctx, cancel := context.WithCancel(ctx)
	broken := a.broken
	go func() {
		seconds := int64(watchLasts / time.Second)
		for ctx.Err() == nil {
			stream, err := access.CoordinationV1().Leases(metav1.NamespaceSystem).Watch(ctx, metav1.ListOptions{
				FieldSelector: fields.OneTermEqualSelector(metav1.ObjectNameField, capi.ProbeLease).String(), TimeoutSeconds: &seconds,
			})
			if err == nil {
				drain(ctx, stream.ResultChan())
				stream.Stop()
			}
			select {
			case broken <- struct{}{}:
			default:
			}
			if !sleep(ctx, a.Clock, a.Interval) {
				return
			}
		}
	}()
	return cancel
}

// sleep waits for some time. It returns false if the context ends first.
func sleep(ctx context.Context, c clock.Clock, d time.Duration) bool {
	timer := c.NewTimer(max(d, 0))
	defer timer.Stop()
	select {
	case <-ctx.Done():
		return false
	case <-timer.C():
		return true
	}
}

func drain[E any](ctx context.Context, events <-chan E) {
	for {
		select {
		case <-ctx.Done():
			return
		case _, open := <-events:
			if !open {
				return
			}
		}
	}
}
