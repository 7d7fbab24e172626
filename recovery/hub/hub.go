// Package hub detaches a cluster from a central Argo CD, Flux or Open Cluster Management,
// and registers the next one. It deletes nothing on a hub and removes no label, because hubs answer
// that by deleting workloads. Every step can be repeated.
//
// decide.go says when a run calls a hub, job.go makes the call, and kinds.go lists the kinds of hubs.
package hub

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/recovery"
)

// pageSize limits the answer to a list request.
const pageSize = 200

// Request is one step on one hub.
type Request struct {
	Step v1beta1.CallStep
	Hub  v1beta1.Hub
	// Kubeconfig is the access to the hub.
	Kubeconfig []byte
	// Management is how a command reaches the management cluster; nil in the controller. If that is
	// the hub, its address replaces the one in Kubeconfig, which may work only in a pod.
	Management *rest.Config
	// Plan is NAMESPACE/NAME of the plan.
	Plan string
	// Cluster and UID identify the Cluster.
	Cluster string
	UID     types.UID
	// Endpoint is the address of its API server, for a hook.
	Endpoint string
	// Again is set outside of a run. A hub takes each value for a new registration of the same Cluster.
	Again string
	// Workload returns access to the new cluster that may create accounts. Only Announce and Register call it.
	Workload func(context.Context) (*rest.Config, error)
	// Guard is called between reading an object of the hub and writing it. It returns an error if
	// this process no longer owns the run.
	Guard func(context.Context) error
}

// Do makes one attempt. It returns a recovery.Fault if the plan or the hub has to be fixed. Any
// other error may pass, and includes that the cluster has not joined yet.
func Do(ctx context.Context, r Request) (recovery.Answer, error) {
	s, err := open(r)
	if err != nil {
		return recovery.Answer{}, err
	}
	defer s.close()
	return s.kind.step(s, ctx)
}

func open(r Request) (*session, error) {
	k, known := kinds[r.Hub.Type]
	if !known {
		return nil, refused("hub %s has the unknown type %q; correct it in spec.hubs", r.Hub.Name, r.Hub.Type)
	}
	s, err := connect(r)
	if err != nil {
		return nil, refused("Secret %s (spec.hubs): %v", r.Hub.SecretRef.Name, err)
	}
	s.kind = k
	return s, nil
}

func refused(format string, args ...any) error {
	return recovery.Faultf(v1beta1.ReasonHubRefused, format, args...)
}

// failed describes the error of a request to the hub. It leaves out the text of an answer, because
// a webhook may quote the credentials that it was sent.
func failed(verb, object string, err error) error {
	var (
		answer    apierrors.APIStatus
		refusal   httpclient.Refusal
		untrusted *tls.CertificateVerificationError
	)
	switch {
	case err == nil:
		return nil
	case apierrors.IsForbidden(err) || apierrors.IsUnauthorized(err):
		return refused("cannot %s %s on the hub (%s); check the kubeconfig of the hub and its rights",
			verb, object, apierrors.ReasonForError(err))
	case errors.As(err, &answer):
		return fmt.Errorf("cannot %s %s on the hub (status %d %s)", verb, object, answer.Status().Code, answer.Status().Reason)
	case errors.As(err, &refusal):
		return refused("cannot %s %s on the hub: %s", verb, object, refusal)
	case errors.Is(err, errTooLarge):
		err = errTooLarge
	case errors.As(err, &untrusted):
		err = errors.New("its certificate is expired, for another host name, or signed by another CA")
	default:
		err = httpclient.Unaddressed(err)
	}
	return fmt.Errorf("cannot %s %s on the hub: %w", verb, object, err)
}

// owns refuses an object that was not given to this plan, and remembers any other.
func (s *session) owns(o metav1.Object, object string) error {
	if o.GetAnnotations()[keys.AnnotationRegisteredBy] != s.Plan {
		return refused("%s on the hub does not belong to this plan; if it is for this cluster, annotate it with %s=%s",
			object, keys.AnnotationRegisteredBy, s.Plan)
	}
	if o.GetDeletionTimestamp() != nil {
		return fmt.Errorf("%s on the hub is being deleted", object)
	}
	s.found = o
	return nil
}

func annotate(o metav1.Object, key, value string) {
	all := o.GetAnnotations()
	if all == nil {
		all = map[string]string{}
	}
	all[key] = value
	o.SetAnnotations(all)
}

// pause sets the annotation with which a hub leaves a cluster alone, unless a user has set it.
func pause(o metav1.Object, key string) {
	if _, set := o.GetAnnotations()[key]; !set {
		annotate(o, key, "true")
		annotate(o, keys.AnnotationPaused, "true")
	}
}

// unpause undoes pause. It reports whether the annotation is gone.
func unpause(o metav1.Object, key string) bool {
	all := o.GetAnnotations()
	if all[keys.AnnotationPaused] != "" {
		delete(all, key)
		delete(all, keys.AnnotationPaused)
		o.SetAnnotations(all)
	}
	_, set := all[key]
	return !set
}

// toggled is the result of Detach and Reattach.
func (s *session) toggled(object string) recovery.Answer {
	if s.Step == v1beta1.CallDetach {
		return recovery.Answer{Message: object + " is paused"}
	}
	return recovery.Answer{Message: object + " is as before the run"}
}

// each visits the objects of a namespace on the hub. A kind that the hub does not have has none.
func (s *session) each(
	ctx context.Context, resource schema.GroupVersionResource, namespace string, visit func(*unstructured.Unstructured),
) error {
	options := metav1.ListOptions{Limit: pageSize}
	for {
		page, err := s.dynamic.Resource(resource).Namespace(namespace).List(ctx, options)
		if apierrors.IsNotFound(err) {
			return nil
		}
		if err != nil {
			return failed("list", resource.Resource+" in "+namespace, err)
		}
		for i := range page.Items {
			visit(&page.Items[i])
		}
		options.Continue = page.GetContinue()
		if options.Continue == "" {
			return nil
		}
	}
}
