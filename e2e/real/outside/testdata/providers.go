// Package factory replaces provider/factory/provider.go of external-dns, so that the tests do not compile the SDK of
// every cloud.
package factory

import (
	"context"

	"sigs.k8s.io/external-dns/endpoint"
	"sigs.k8s.io/external-dns/pkg/apis/externaldns"
	"sigs.k8s.io/external-dns/provider"
	"sigs.k8s.io/external-dns/provider/inmemory"
	"sigs.k8s.io/external-dns/provider/webhook"
)

// Select returns the in-memory provider, or else the client for a webhook.
func Select(ctx context.Context, c *externaldns.Config, f *endpoint.DomainFilter) (provider.Provider, error) {
	if c.Provider == externaldns.ProviderInMemory {
		return inmemory.New(ctx, c, f)
	}
	return webhook.New(ctx, c, f)
}
