package failover

import (
	"context"
	"fmt"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi/template"
	"github.com/refloat-dev/refloat/recovery"
)

// switchManager is the field manager of switches. They do not take over fields of other managers.
const switchManager = "refloat-switch"

// CheckDirectories checks with dry runs that the directories of a switch can be applied.
func (c *Caller) CheckDirectories(ctx context.Context, namespace string, directories map[string][]template.Source) error {
	for name, objects := range directories {
		if len(objects) == 0 {
			return recovery.Faultf(v1beta1.ReasonHookFailed, "the directory of switch %s has no objects (spec.failover.switch)", name)
		}
		if err := c.dryRunAll(ctx, namespace, objects); err != nil {
			return err
		}
	}
	return nil
}

// applyDirectory writes one directory to the management cluster; it can be repeated. This process
// may have been frozen and replaced, and users sent back since. So it reads each object, checks
// that it still owns the run, and changes only the version that it read.
func (c *Caller) applyDirectory(ctx context.Context, o recovery.Observation, call recovery.Call) (string, error) {
	if err := c.OwnsRun(ctx, o); err != nil {
		return "", err
	}
	directories, err := c.Directories(o.Run.UID)
	if err != nil {
		return "", err
	}
	objects := directories[call.Name]
	for _, src := range objects {
		if err := c.checkAllowed(src, o.Run.Namespace); err != nil {
			return "", err
		}
		seen, err := c.applyOne(ctx, o.Run.Namespace, src, "", client.DryRunAll)
		if err != nil {
			return "", err
		}
		if err := c.OwnsRun(ctx, o); err != nil {
			return "", err
		}
		if _, err := c.applyOne(ctx, o.Run.Namespace, src, seen); err != nil {
			return "", err
		}
	}
	return fmt.Sprintf("%d objects applied", len(objects)), nil
}

func (c *Caller) dryRunAll(ctx context.Context, namespace string, objects []template.Source) error {
	for _, src := range objects {
		if err := c.checkAllowed(src, namespace); err != nil {
			return err
		}
	}
	for _, src := range objects {
		if _, err := c.applyOne(ctx, namespace, src, "", client.DryRunAll); err != nil {
			return err
		}
	}
	return nil
}

// applyOne applies one object and returns its new version. If at is set, the object has to have
// that version.
func (c *Caller) applyOne(
	ctx context.Context, namespace string, src template.Source, at string, options ...client.ApplyOption,
) (version string, err error) {
	u := src.Object.DeepCopy()
	u.SetNamespace(namespace)
	u.SetResourceVersion(at)
	what := fmt.Sprintf("%s %s/%s (%s)", u.GetKind(), namespace, u.GetName(), src.From)
	err = c.Clusters.Client.Apply(ctx, client.ApplyConfigurationFromUnstructured(u), append(options, client.FieldOwner(switchManager))...)
	switch {
	case err == nil:
		return u.GetResourceVersion(), nil
	case apierrors.IsConflict(err) && apierrors.HasStatusCause(err, metav1.CauseTypeFieldManagerConflict):
		return "", recovery.Faultf(v1beta1.ReasonHookFailed,
			"%s has fields of another field manager: %s; leave them to field manager %s",
			what, oneLine(err), switchManager)
	case apierrors.IsForbidden(err):
		return "", recovery.Faultf(v1beta1.ReasonHookFailed,
			"cannot write %s: %s; allow refloat-applier to create and patch it", what, oneLine(err))
	case apierrors.IsInvalid(err), apierrors.IsBadRequest(err):
		return "", recovery.Faultf(v1beta1.ReasonHookFailed, "the management cluster rejects %s: %s", what, oneLine(err))
	}
	return "", fmt.Errorf("apply %s: %w", what, err)
}

// checkAllowed refuses objects that a switch must not write: clusters, Refloat's own objects, Secrets,
// and anything outside of the plan's namespace.
func (c *Caller) checkAllowed(src template.Source, namespace string) error {
	u := src.Object
	gvk := u.GroupVersionKind()
	no := func(format string, args ...any) error {
		return recovery.Faultf(v1beta1.ReasonHookFailed, "%s: %s %s %s", src.From, gvk.Kind, u.GetName(), fmt.Sprintf(format, args...))
	}
	mapping, err := c.Clusters.Client.RESTMapper().RESTMapping(gvk.GroupKind(), gvk.Version)
	switch {
	case meta.IsNoMatchError(err):
		return no("has a kind that is not installed in the management cluster (%s)", gvk)
	case err != nil:
		return fmt.Errorf("look up %s: %w", gvk, err)
	case mapping.Scope.Name() != meta.RESTScopeNameNamespace:
		return no("is cluster-scoped; a switch can only write to the plan's namespace")
	case u.GetNamespace() != "" && u.GetNamespace() != namespace:
		return no("is in namespace %s; a switch can only write to the plan's namespace %s", u.GetNamespace(), namespace)
	case u.GetName() == "":
		return no("has no metadata.name")
	case gvk.Group == v1beta1.GroupVersion.Group, strings.HasSuffix("."+gvk.Group, ".cluster.x-k8s.io"),
		gvk.Group == "rbac.authorization.k8s.io", gvk.Group == "coordination.k8s.io",
		gvk.Group == "" && gvk.Kind != "ConfigMap" && gvk.Kind != "Service":
		return no("is not allowed in a switch; use DNS records, Services or ConfigMaps")
	case len(u.GetOwnerReferences()) > 0 || len(u.GetFinalizers()) > 0:
		return no("has metadata.ownerReferences or metadata.finalizers; remove them")
	}
	return nil
}

func oneLine(err error) string { return strings.Join(strings.Fields(err.Error()), " ") }
