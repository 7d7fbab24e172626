package hub

import (
	"context"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

// Checked describes a hub that would let a run detach the cluster.
type Checked struct {
	// Detached is true if a run has paused the registration.
	Detached bool
	// NoRegister is why a registration would fail or be incomplete; nil if no reason is known.
	NoRegister error
}

// Check returns the error that Detach would have. It changes nothing, and does not use Step, Guard
// and Workload of the request.
func Check(ctx context.Context, r Request) (Checked, error) {
	wouldWrite := errors.New("the step would write")
	r.Step, r.Guard = v1beta1.HubDetach, func(context.Context) error { return wouldWrite }
	s, err := open(r)
	if err != nil {
		return Checked{}, err
	}
	defer s.close()
	_, err = s.step(ctx)
	if errors.Is(err, wouldWrite) {
		err = s.allowed(ctx, s.update())
	}
	if err != nil {
		return Checked{}, err
	}
	return Checked{Detached: detached(s.found), NoRegister: s.allowed(ctx, s.registerRights()...)}, nil
}

func detached(o metav1.Object) bool {
	if secret, ok := o.(*corev1.Secret); ok && hasHiddenKubeconfig(secret) {
		return true
	}
	return o != nil && o.GetAnnotations()[keys.AnnotationPaused] != ""
}

type right = authorizationv1.ResourceAttributes

var secretsResource = corev1.SchemeGroupVersion.WithResource("secrets")

func rightTo(verb string, resource schema.GroupVersionResource, namespace, name string) right {
	return right{Verb: verb, Group: resource.Group, Resource: resource.Resource, Namespace: namespace, Name: name}
}

// update returns the right to change the object that was found.
func (s *session) update() right {
	resource := secretsResource
	if s.Hub.OCM != nil {
		resource = managedClusters
	}
	return rightTo("update", resource, s.found.GetNamespace(), s.found.GetName())
}

// registerRights returns the rights that Register needs, besides reading the registration.
func (s *session) registerRights() []right {
	if s.Hub.OCM == nil {
		return []right{s.update()}
	}
	name := recovery.ManagedClusterName(s.Hub.OCM, s.Cluster)
	rights := []right{
		rightTo("update", managedClusters, "", name),
		rightTo("get", leases, name, ocmLease),
		rightTo("list", policies, name, ""),
	}
	if s.found == nil {
		accept := right{
			Verb:        "update",
			Group:       "register.open-cluster-management.io",
			Resource:    managedClusters.Resource,
			Subresource: "accept",
			Name:        name,
		}
		rights = append(rights, rightTo("create", managedClusters, "", ""), accept)
	}
	rights = append(rights, joinRights(s.found, s.Hub.OCM.Labels[ocmClusterSet])...)
	if s.Hub.OCM.Import != v1beta1.HubImportNone {
		rights = append(rights, rightTo("create", secretsResource, name, ""), rightTo("update", secretsResource, name, ocmImportSecret))
	}
	return rights
}

// joinRights returns the rights that the webhook of OCM demands to move a cluster to a set: one for
// the old set, and one for the new set. The cluster is nil if it does not exist yet.
func joinRights(cluster metav1.Object, to string) (rights []right) {
	from := ""
	if cluster != nil {
		from = cluster.GetLabels()[ocmClusterSet]
	}
	if to == "" || to == from {
		return nil
	}
	for _, set := range []string{from, to} {
		if set != "" {
			rights = append(rights, right{
				Verb:        "create",
				Group:       managedClusters.Group,
				Resource:    "managedclustersets",
				Subresource: "join",
				Name:        set,
			})
		}
	}
	return rights
}

// allowed returns a Fault that lists the rights that the account lacks on the hub.
func (s *session) allowed(ctx context.Context, rights ...right) error {
	var denied []string
	for _, r := range rights {
		review := &authorizationv1.SelfSubjectAccessReview{Spec: authorizationv1.SelfSubjectAccessReviewSpec{ResourceAttributes: &r}}
		answer, err := s.kube.AuthorizationV1().SelfSubjectAccessReviews().Create(ctx, review, metav1.CreateOptions{})
		if err != nil { // not a Fault, because no run sends this request
			return errors.New(failed("review", "the rights", err).Error())
		}
		if !answer.Status.Allowed {
			denied = append(denied, describe(r))
		}
	}
	if len(denied) > 0 {
		return refused("the account of the kubeconfig may not %s; grant this on the hub", strings.Join(denied, ", "))
	}
	return nil
}

func describe(r right) string {
	parts := []string{r.Verb, path.Join(r.Resource, r.Subresource), r.Name}
	words := strings.Join(slices.DeleteFunc(parts, func(word string) bool { return word == "" }), " ")
	if r.Namespace == "" {
		return words
	}
	return fmt.Sprintf("%s in %s", words, r.Namespace)
}
