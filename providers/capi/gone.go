package capi

import (
	"context"
	"errors"
	"net/http"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
)

// goneTimeout is how long the address of a deleted cluster may be silent. A cloud drops the packets for it.
const goneTimeout = 3 * time.Second

// APIServer identifies the API server of the Cluster with a UID, without credentials. The other fields are those of a kubeconfig.
type APIServer struct {
	Cluster   types.UID
	URL, Name string
	CA        []byte
}

// APIServer returns what identifies the API server of an incarnation after its kubeconfig is deleted. It is nil if
// the cluster has no kubeconfig, or no CA of its own.
func (w *Workloads) APIServer(ctx context.Context, inc Incarnation) (*APIServer, error) {
	config, err := w.kubeconfig(ctx, inc)
	if errors.As(err, new(*NotReadyError)) || errors.As(err, new(*RefusedError)) {
		return nil, nil
	}
	if err != nil || len(config.CAData) == 0 {
		return nil, err
	}
	return &APIServer{Cluster: inc.UID, URL: config.Host, Name: config.ServerName, CA: config.CAData}, nil
}

// Answers reports whether an API server answers with a certificate of the recorded CA. It needs no credentials: an API server
// gives each answer an audit ID, also a refusal, and a proxy in front of a deleted one does not.
func (s *APIServer) Answers(ctx context.Context) bool {
	ctx, cancel := context.WithTimeout(ctx, goneTimeout)
	defer cancel()
	transport, errConfig := rest.TransportFor(&rest.Config{ServerName: s.Name, CAData: s.CA})
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, s.URL+"/version", nil)
	if err != nil || errConfig != nil {
		return false
	}
	answer, err := transport.RoundTrip(request)
	if err != nil {
		return false
	}
	defer answer.Body.Close()
	return answer.Header.Get("Audit-Id") != ""
}
