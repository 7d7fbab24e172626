package capi

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"sync/atomic"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/cluster-api/util/secret"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// maxNamespace is the maximum size of the answer with the kube-system namespace.
const maxNamespace = 1 << 20

// identityCheck checks the identity of a cluster before other requests are sent to it. Otherwise, a user
// who can write the kubeconfig Secret, or swaps two of them by mistake, could make a drain change
// another cluster.
type identityCheck struct {
	catalog *Catalog
	inc     Incarnation
	// want is the UID of kube-system. It is empty if Refloat has never read it.
	want types.UID
	// foreignCA is true if the kubeconfig trusts another CA than the one in the CA Secret of the
	// cluster. Then only the right UID is accepted, and a missing answer proves nothing.
	foreignCA bool
	base      string
	next      http.RoundTripper
	done      atomic.Bool
}

// addIdentityCheck adds the identity check to an access.
func (w *Workloads) addIdentityCheck(ctx context.Context, config *rest.Config, obs Observation) error {
	foreignCA, err := w.trustsForeignCA(ctx, config, obs)
	if err != nil {
		return err
	}
	server, err := url.Parse(config.Host)
	if err != nil {
		return refusedf(v1beta1.ReasonWrongKubeconfig, "%s has an invalid server URL", kubeconfigOf(obs.Incarnation))
	}
	config.Wrap(func(next http.RoundTripper) http.RoundTripper {
		return &identityCheck{
			catalog:   w.catalog,
			inc:       obs.Incarnation,
			want:      obs.KubeSystemUID,
			foreignCA: foreignCA,
			base:      strings.TrimSuffix(server.Path, "/"),
			next:      next,
		}
	})
	return nil
}

// trustsForeignCA reports whether a kubeconfig trusts another CA than the one of the Cluster. It does not
// check new Clusters, because their provider may still be writing both Secrets.
func (w *Workloads) trustsForeignCA(ctx context.Context, config *rest.Config, obs Observation) (bool, error) {
	if obs.KubeSystemUID == "" && !obs.Adopted {
		return false, nil
	}
	held, err := w.catalog.identitySecret(ctx, obs.Namespace, obs.Name, string(secret.ClusterCA))
	if err != nil || held == nil {
		return false, err
	}
	own := held.Data[secret.TLSCrtDataName]
	return sameAuthority(own, own) && sameAuthority(config.CAData, config.CAData) && !sameAuthority(own, config.CAData), nil
}

// RoundTrip sends the request if the right cluster answers.
func (p *identityCheck) RoundTrip(request *http.Request) (*http.Response, error) {
	asks := strings.HasPrefix(request.URL.Path, p.base+"/api") // /readyz and /version do not identify a cluster
	if asks && !p.done.Load() {
		answer, err := p.ask(request)
		if answer != nil || err != nil {
			if request.Body != nil {
				_ = request.Body.Close() // the body was not sent
			}
			return answer, err
		}
		p.done.Store(true)
	}
	return p.next.RoundTrip(request)
}

// ask requests the kube-system namespace with the credentials of the original request. If it gets
// an error, that is also the answer to the original request.
func (p *identityCheck) ask(request *http.Request) (*http.Response, error) {
	question := request.Clone(request.Context())
	question.Method, question.Body, question.GetBody, question.ContentLength = http.MethodGet, nil, nil, 0
	question.URL.Path, question.URL.RawPath, question.URL.RawQuery = p.base+"/api/v1/namespaces/"+metav1.NamespaceSystem, "", ""
	question.Header.Del("Content-Type")
	question.Header.Set("Accept", "application/json")
	answer, err := p.next.RoundTrip(question)
	if err != nil || answer.StatusCode != http.StatusOK {
		if !p.foreignCA {
			return answer, err
		}
		if err == nil {
			_ = answer.Body.Close()
		}
		return nil, p.wrong("is for another cluster: its CA is not the one in Secret %s", secret.Name(p.inc.Name, secret.ClusterCA))
	}
	defer answer.Body.Close()
	system := &metav1.PartialObjectMetadata{}
	if err := json.NewDecoder(io.LimitReader(answer.Body, maxNamespace)).Decode(system); err != nil {
		return nil, fmt.Errorf("read namespace kube-system: %w", err)
	}
	return nil, p.check(request.Context(), system.UID)
}

// check returns an error if the wrong cluster answered.
func (p *identityCheck) check(ctx context.Context, got types.UID) error {
	if p.want != "" && got == p.want {
		return nil
	}
	other, err := p.catalog.markedAs(ctx, p.inc, got)
	switch {
	case err != nil:
		return err
	case other != "":
		return p.wrong("leads to the cluster of Cluster %s", other)
	case p.foreignCA:
		return p.wrong("is for another cluster: its CA is not the one in Secret %s", secret.Name(p.inc.Name, secret.ClusterCA))
	case p.want != "":
		return errWrongCluster(p.inc, p.want, got)
	}
	return nil
}

func (p *identityCheck) wrong(format string, args ...any) error {
	return refusedf(v1beta1.ReasonIdentityChanged,
		"%s %s; nothing was changed there. Restore the Secret, or delete it so that Cluster API recreates it",
		kubeconfigOf(p.inc), fmt.Sprintf(format, args...))
}

// errWrongCluster returns the error for a cluster with another kube-system UID than before.
func errWrongCluster(inc Incarnation, want, got types.UID) error {
	return &IdentityChangedError{Object: "the cluster behind " + kubeconfigOf(inc), Want: want, Got: got, Kubeconfig: true}
}

// unproven returns the error of a failed identity check, without the wrapping of the client. It
// returns nil for other errors.
func unproven(err error) error {
	if changed, ok := errors.AsType[*IdentityChangedError](err); ok {
		return changed
	}
	if refused, ok := errors.AsType[*RefusedError](err); ok {
		return refused
	}
	return nil
}

func kubeconfigOf(inc Incarnation) string {
	return fmt.Sprintf("Secret %s/%s", inc.Namespace, secret.Name(inc.Name, secret.Kubeconfig))
}

// markedAs returns the other Cluster with this kube-system UID in its annotation, or "". If it may
// not list Clusters in all namespaces, it lists those in the namespace of the Cluster.
func (c *Catalog) markedAs(ctx context.Context, inc Incarnation, kubeSystem types.UID) (string, error) {
	ctx = notAdvisory(ctx)
	list, err := c.listShared(ctx, c.reader, query{kind: c.clusterGVK()})
	if apierrors.IsForbidden(err) {
		list, err = c.listShared(ctx, c.reader, query{kind: c.clusterGVK(), namespace: inc.Namespace})
	}
	if apierrors.IsForbidden(err) {
		return "", nil // the user may read only this Cluster
	}
	for _, o := range list {
		if bound, known := markOf(o.Annotations); known == kubeSystem && bound == o.UID && o.UID != inc.UID {
			return o.Namespace + "/" + o.Name, nil
		}
	}
	return "", err
}
