package hub

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/rest"
)

// maxDocument limits what is read from a cluster for its identity, in bytes.
const maxDocument = 64 << 10

// Identity is what a system needs to trust a cluster and the tokens of its pods. None of it is confidential.
type Identity struct {
	// Server is the URL of the API server, and CACertificate its CA in PEM format.
	Server        string `json:"server,omitempty"`
	CACertificate string `json:"caCertificate,omitempty"`
	// Issuer is the claim iss in the tokens of ServiceAccounts, and JWKS has the public keys that sign them. Both are
	// empty if the API server does not publish them, as with an issuer that is no https URL.
	Issuer string          `json:"issuer,omitempty"`
	JWKS   json.RawMessage `json:"jwks,omitempty"`
}

// identityOf reads the identity of a cluster.
func identityOf(ctx context.Context, reach func(context.Context) (*rest.Config, error)) (Identity, error) {
	ctx, cancel := context.WithTimeout(ctx, attemptTimeout)
	defer cancel()
	config, err := reach(ctx)
	if err != nil {
		return Identity{}, err
	}
	id := Identity{Server: config.Host, CACertificate: string(config.CAData)}
	server, err := discovery.NewDiscoveryClientForConfig(config)
	if err != nil {
		return id, fmt.Errorf("connect to the new cluster: %w", err)
	}
	var provider struct{ Issuer string }
	for path, into := range map[string]any{"/.well-known/openid-configuration": &provider, "/openid/v1/jwks": &id.JWKS} {
		body, err := server.RESTClient().Get().AbsPath(path).Stream(ctx)
		if err == nil {
			err = errors.Join(json.NewDecoder(io.LimitReader(body, maxDocument)).Decode(into), body.Close())
		}
		if err != nil && !apierrors.IsNotFound(err) {
			return id, fmt.Errorf("read %s of the new cluster: %w", path, err)
		}
	}
	id.Issuer = provider.Issuer
	return id, nil
}
