package capi

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/nested"
)

// attempts is the maximum number of updates after conflicts. Cluster API writes the status of a
// Cluster a few times per second at most.
const attempts = 10

// Preflight checks what Parse cannot check without the management cluster: each kind is installed
// and namespaced, the API server and its webhooks accept each object (by a strict dry run), and the
// endpoint is not that of the management cluster. It changes nothing.
//
// If a webhook refuses to create an object that already exists, Preflight finishes all other checks
// first. Then it returns a RefusedError with v1beta1.ReasonDeniedAgain.
func (c *Clusters) Preflight(ctx context.Context, m *Manifests) error {
	shared, err := c.missingShared(ctx, m)
	if err != nil {
		return err
	}
	var again error
	for _, src := range append(shared, m.Sources()...) {
		mapping, err := c.mapping(src)
		if err != nil {
			return err
		}
		if mapping.Scope.Name() != meta.RESTScopeNameNamespace {
			return fault(src, "is cluster-scoped. Apply it once with kubectl, and %s", markShared)
		}
		if err := c.preflightEndpoint(src); err != nil {
			return err
		}
		err = c.dryRun(ctx, src)
		if refused, ok := errors.AsType[*RefusedError](err); ok && refused.Reason == v1beta1.ReasonDeniedAgain {
			again = cmp.Or(again, err)
		} else if err != nil {
			return err
		}
	}
	return again
}

// mapping returns an InputError if the management cluster does not serve the version of an object.
func (c *Clusters) mapping(src Source) (*meta.RESTMapping, error) {
	gvk := src.Object.GroupVersionKind()
	mapping, err := c.Client.RESTMapper().RESTMapping(gvk.GroupKind(), gvk.Version)
	switch {
	case meta.IsNoMatchError(err):
		if other, otherwise := c.Client.RESTMapper().RESTMapping(gvk.GroupKind()); otherwise == nil {
			return nil, fault(src, "the management cluster does not serve %s; convert the object to %s",
				gvk.GroupVersion(), other.GroupVersionKind.GroupVersion())
		}
		return nil, fault(src, "%s is not served by the management cluster; install its Cluster API provider", gvk)
	case err != nil:
		return nil, fmt.Errorf("look up %s: %w", gvk, err)
	}
	return mapping, nil
}

func (c *Clusters) preflightEndpoint(src Source) error {
	host := nested.String(src.Object.Object, "spec", "controlPlaneEndpoint", "host")
	port := nested.Field(src.Object.Object, "spec", "controlPlaneEndpoint", "port")
	if host != "" && sameEndpoint(c.Endpoint, net.JoinHostPort(host, fmt.Sprint(port))) {
		return fault(src, "spec.controlPlaneEndpoint is the address of the management cluster; use another one")
	}
	if c.Home != nil {
		return c.Home.preflightEndpoint(src)
	}
	return nil
}

// dryRun checks whether the API server would accept an object. Some errors are ignored because they
// do not mean that the object is wrong: it exists already, a webhook denies a new object that may
// need another one of the manifests, or the cluster that will be deleted uses up a quota. If
// Refloat may not create the object, dryRun fails, because the cluster could not be recreated.
func (c *Clusters) dryRun(ctx context.Context, src Source) error {
	err := c.Client.Create(ctx, src.Object.DeepCopy(), client.DryRunAll, client.FieldValidation(metav1.FieldValidationStrict))
	switch {
	case apierrors.IsInvalid(err) || apierrors.IsBadRequest(err):
		return rejected(src, err)
	case webhookDenies(err):
		return c.deniedAgain(ctx, src, err)
	case err == nil || apierrors.IsAlreadyExists(err) || apierrors.IsNotFound(err) || exceedsQuota(err):
		return nil
	case apierrors.IsForbidden(err):
		return forbidden(src, err)
	}
	return fmt.Errorf("dry run of %s (%s): %w", describe(src.Object), src.From, err)
}

// exceedsQuota reports whether a quota refuses an object. It may have room when the existing
// cluster is deleted; HasRoom decides that.
//
// Foreign text: the API server tells the causes of Forbidden apart only by their message.
func exceedsQuota(err error) bool {
	return apierrors.IsForbidden(err) && strings.Contains(err.Error(), "exceeded quota:")
}

// Foreign text: the API server tells the causes of Forbidden apart only by their message.
func webhookDenies(err error) bool {
	return apierrors.IsForbidden(err) &&
		strings.Contains(err.Error(), "admission webhook ") && strings.Contains(err.Error(), " denied the request")
}

// deniedAgain handles an object that a webhook denies. If the object exists, the other objects
// exist, too, so the webhook would deny it again after the deletion.
func (c *Clusters) deniedAgain(ctx context.Context, src Source, denied error) error {
	existing := newUnstructured(src.Object.GroupVersionKind())
	err := c.Reader.Get(ctx, client.ObjectKeyFromObject(src.Object), existing)
	if apierrors.IsNotFound(err) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("read %s: %w", describe(src.Object), err)
	}
	why := oneLine(denied.Error())
	if src.Object.GetKind() == "Secret" { // the webhook may quote it
		why = "a webhook denies it"
	}
	return refusedf(v1beta1.ReasonDeniedAgain,
		"%s (%s) exists, but cannot be recreated after a deletion: %s. Change the object or the rule of the webhook. "+
			"If the rule only limits the number of clusters, use --override unrecoverable",
		describe(src.Object), src.From, why)
}

// forbidden returns an error that a retry cannot fix. It does not quote the refusal of a Secret,
// because that may contain the object.
//
// Foreign text: the API server tells the causes of Forbidden apart only by their message.
func forbidden(src Source, err error) error {
	why := oneLine(err.Error())
	if src.Object.GetKind() == "Secret" && !strings.Contains(why, "cannot create resource") {
		why = "a policy forbids it"
	}
	return refusedf(v1beta1.ReasonMissingRights,
		"Refloat cannot create %s (%s): %s. Grant Refloat the rights to get, create, patch and delete it, or fix the policy",
		describe(src.Object), src.From, why)
}

// rejected returns the API server's error for an object. It does not quote the error for a Secret,
// because that may contain its data.
func rejected(src Source, err error) error {
	if src.Object.GetKind() == "Secret" {
		return fault(src, "the management cluster rejects it as invalid")
	}
	return fault(src, "the management cluster rejects it: %s", oneLine(err.Error()))
}

// Obstacles checks what would block a new cluster after the deletion of the current one. It returns
// a ForeignError if an object of the manifests exists already and would remain, an InputError if
// the new cluster would reuse the etcd of the old one, and a RefusedError if the deletion would not
// end, or would take an object that is marked as shared. See also Prove.
func (c *Clusters) Obstacles(ctx context.Context, m *Manifests) error {
	obs, err := c.Observe(ctx, m.Namespace, m.Name)
	if err != nil {
		return err
	}
	line := c.lineage(obs.Incarnation)
	if err := cmp.Or(c.sharedStay(ctx, m), c.classesFree(ctx, line)); err != nil {
		return err
	}
	if obs.Exists {
		if err := c.classExists(ctx, m); err != nil {
			return err
		}
	}
	if _, err := c.toAdopt(ctx, m, obs); err != nil {
		return err
	}
	return cmp.Or(c.etcdStays(ctx, m), c.datastoreStays(ctx, m))
}

// Create creates every object of the manifests, the Cluster last, and returns the incarnation. If
// the same run calls it again, it continues where it stopped. It never changes objects that another
// run or anything else created, and returns a ForeignError for them. An object of an earlier
// incarnation that is still being deleted is a NotReadyError.
func (c *Clusters) Create(ctx context.Context, m *Manifests, stamp Stamp) (Incarnation, error) {
	return c.CreateWhile(ctx, m, stamp, func(context.Context) error { return nil })
}

// CreateWhile is Create with a check before each object. A process that was paused may have been
// replaced, and must not create more objects. wanted returns an error in that case, and CreateWhile
// returns it unchanged.
//
// The request of such a process can still arrive late, when the run has long ended and deleted its
// cluster. Providers ignore the other objects until a Cluster owns them. The Cluster is created
// paused, so that Cluster API ignores it, too. Pin starts it after another check.
func (c *Clusters) CreateWhile(ctx context.Context, m *Manifests, stamp Stamp, wanted func(context.Context) error) (Incarnation, error) {
	if c.Destroyer == nil {
		return Incarnation{}, errNoDestroyer(Incarnation{Namespace: m.Namespace, Name: m.Name})
	}
	uids, err := c.createShared(ctx, m)
	if err != nil {
		return Incarnation{}, err
	}
	for _, src := range m.others {
		if err := wanted(ctx); err != nil {
			return Incarnation{}, err
		}
		created, err := c.createOne(ctx, m, src, stamp)
		if err != nil {
			return Incarnation{}, err
		}
		uids = append(uids, string(created.GetUID()))
	}
	if err := wanted(ctx); err != nil {
		return Incarnation{}, err
	}
	m = m.Annotated(keys.AnnotationPlan, c.plan).Annotated(keys.AnnotationObjects, strings.Join(uids, " "))
	cluster, err := c.createOne(ctx, m, paused(m.cluster), stamp)
	if err != nil {
		return Incarnation{}, err
	}
	if err := wanted(ctx); err != nil {
		return Incarnation{}, err
	}
	inc := Incarnation{Namespace: m.Namespace, Name: m.Name, UID: cluster.GetUID()}
	// This comes before the owner references: some providers act on an object with an owner, although
	// the Cluster is paused.
	if err := c.Pin(ctx, inc, ""); err != nil {
		return Incarnation{}, err
	}
	for _, src := range m.others {
		if err := c.own(ctx, src, inc); err != nil {
			return Incarnation{}, err
		}
	}
	return inc, nil
}

// paused returns the manifest of a Cluster with spec.paused and keys.AnnotationUnstarted.
func paused(cluster Source) Source {
	out := Source{Object: cluster.Object.DeepCopy(), From: cluster.From}
	annotate(out.Object, keys.AnnotationUnstarted, out.Object.GetName())
	spec := nested.Map(out.Object.Object, "spec")
	if spec == nil {
		spec = map[string]any{}
		out.Object.Object["spec"] = spec
	}
	spec["paused"] = true
	return out
}

func (c *Clusters) createOne(ctx context.Context, m *Manifests, src Source, stamp Stamp) (*unstructured.Unstructured, error) {
	u := src.Object.DeepCopy()
	mark(u, m.Name, stamp)
	if u.GetKind() == clusterv1.ClusterKind {
		u.SetLabels(labels.Merge(u.GetLabels(), c.Labels))
	}
	err := c.Client.Create(ctx, u, client.FieldOwner(m.manager))
	if err == nil {
		return u, nil
	}
	if !apierrors.IsAlreadyExists(err) {
		return nil, notCreated(src, err)
	}
	live := newUnstructured(u.GroupVersionKind())
	if err := c.Reader.Get(ctx, client.ObjectKeyFromObject(u), live); err != nil {
		if apierrors.IsNotFound(err) {
			return nil, &NotReadyError{Reason: v1beta1.ReasonConflict, Message: describe(u) + " was deleted during its creation"}
		}
		return nil, fmt.Errorf("read %s: %w", describe(u), err)
	}
	if found, _ := stampOf(live.GetAnnotations()); found.Run != stamp.Run {
		return nil, &ForeignError{Object: describe(live), Run: found.Run}
	}
	if live.GetDeletionTimestamp() != nil {
		return nil, &NotReadyError{Reason: v1beta1.ReasonConflict, Message: describe(live) + " is being deleted"}
	}
	return live, nil
}

func notCreated(src Source, err error) error {
	var status apierrors.APIStatus
	switch {
	case apierrors.IsInvalid(err):
		return rejected(src, err)
	case src.Object.GetKind() == "Secret" && errors.As(err, &status):
		// The error may quote the object.
		return fmt.Errorf("create %s (%s): the API server refused it (%d %s)",
			describe(src.Object), src.From, status.Status().Code, status.Status().Reason)
	}
	return fmt.Errorf("create %s (%s): %w", describe(src.Object), src.From, err)
}

// own makes the Cluster an owner of an object, so that the garbage collector deletes the object
// with the Cluster. Cluster API does this only for some kinds, and not if the Cluster is deleted
// before Cluster API saw it.
func (c *Clusters) own(ctx context.Context, src Source, inc Incarnation) error {
	live := newUnstructured(src.Object.GroupVersionKind())
	key := types.NamespacedName{Namespace: inc.Namespace, Name: src.Object.GetName()}
	for range attempts {
		if err := c.Reader.Get(ctx, key, live); err != nil {
			return fmt.Errorf("read %s: %w", describe(src.Object), err)
		}
		if slices.ContainsFunc(live.GetOwnerReferences(), func(o metav1.OwnerReference) bool { return o.UID == inc.UID }) {
			return nil
		}
		owned := live.DeepCopy()
		owned.SetLabels(labels.Merge(owned.GetLabels(), labels.Set{keys.LabelCluster: inc.Name}))
		owned.SetOwnerReferences(append(owned.GetOwnerReferences(), metav1.OwnerReference{
			APIVersion: servedVersion(c.Client.RESTMapper()).String(), Kind: "Cluster", Name: inc.Name, UID: inc.UID,
		}))
		err := c.Client.Patch(ctx, owned, client.MergeFromWithOptions(live, client.MergeFromWithOptimisticLock{}))
		if err == nil {
			return nil
		}
		if !apierrors.IsConflict(err) {
			return fmt.Errorf("set the owner of %s: %w", describe(src.Object), err)
		}
	}
	return notReadyf(v1beta1.ReasonConflict, "%s changed %d times while its owner was being set", describe(src.Object), attempts)
}

func mark(u *unstructured.Unstructured, cluster string, stamp Stamp) {
	annotations := labels.Merge(u.GetAnnotations(), labels.Set{
		keys.AnnotationRun:   string(stamp.Run),
		keys.AnnotationEpoch: strconv.FormatInt(stamp.Epoch, 10),
	})
	delete(annotations, corev1.LastAppliedConfigAnnotation)
	u.SetAnnotations(annotations)
	u.SetLabels(labels.Merge(u.GetLabels(), labels.Set{keys.LabelCluster: cluster}))
}

// maxEpoch is higher than any run gets. Each start of a controller adds one epoch.
const maxEpoch = 1 << 31

// stampOf returns the stamp of an object. ok is false if it has none. An invalid epoch counts as 0,
// which is lower than that of every process.
func stampOf(annotations map[string]string) (stamp Stamp, ok bool) {
	run := annotations[keys.AnnotationRun]
	epoch, err := strconv.ParseInt(annotations[keys.AnnotationEpoch], 10, 64)
	if err != nil || epoch < 0 || epoch > maxEpoch {
		epoch = 0
	}
	return Stamp{Run: types.UID(run), Epoch: epoch}, run != ""
}

func describe(o client.Object) string {
	kind := o.GetObjectKind().GroupVersionKind().Kind
	return kind + " " + o.GetNamespace() + "/" + o.GetName()
}

func annotate(u *unstructured.Unstructured, key, value string) {
	u.SetAnnotations(labels.Merge(u.GetAnnotations(), labels.Set{key: value}))
}
