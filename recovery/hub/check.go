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
	r.Step, r.Guard = v1beta1.CallDetach, func(context.Context) error { return wouldWrite }
	s, err := open(r)
	if err != nil {
		return Checked{}, err
	}
	defer s.close()
	_, err = s.kind.step(s, ctx)
	if errors.Is(err, wouldWrite) {
		err = s.allowed(ctx, s.update())
	}
	if err != nil {
		return Checked{}, err
	}
	return Checked{Detached: s.detached(), NoRegister: s.allowed(ctx, s.registerRights()...)}, nil
}

// detached reports whether a run has paused the registration that was found.
func (s *session) detached() bool {
	if s.kind.detached != nil {
		return s.kind.detached(s.found)
	}
	return s.found != nil && s.found.GetAnnotations()[keys.AnnotationPaused] != ""
}

type right = authorizationv1.ResourceAttributes

var secretsResource = corev1.SchemeGroupVersion.WithResource("secrets")

func rightTo(verb string, resource schema.GroupVersionResource, namespace, name string) right {
	return right{Verb: verb, Group: resource.Group, Resource: resource.Resource, Namespace: namespace, Name: name}
}

// update returns the right to change the object that was found.
func (s *session) update() right {
	return rightTo("update", s.kind.resource, s.found.GetNamespace(), s.found.GetName())
}

// registerRights returns the rights that Register needs, besides reading the registration.
func (s *session) registerRights() []right {
	if s.kind.registerRights != nil {
		return s.kind.registerRights(s)
	}
	return []right{s.update()}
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
