package capi

import (
	"context"
	"errors"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/httpclient"
)

// elsewhereTimeout is the time limit of one request to another management cluster. API servers
// allow themselves and their webhooks less.
const elsewhereTimeout = 40 * time.Second

// Elsewhere returns the access to another management cluster from a kubeconfig that a user
// provides. A kubeconfig that Connect would refuse is a RefusedError, without any quotes from it.
// Connections follow the address rules of httpclient. Elsewhere sends no request.
func (c *Clusters) Elsewhere(kubeconfig []byte) (*Clusters, error) {
	config, err := ParseKubeconfig(kubeconfig)
	if err != nil {
		return nil, &RefusedError{Reason: v1beta1.ReasonWrongKubeconfig, Message: err.Error()}
	}
	dialer := &httpclient.Dialer{}
	config.Timeout, config.Dial, config.Proxy = elsewhereTimeout, dialer.DialContext, dialer.Proxy
	far, err := client.New(config, client.Options{Scheme: c.Client.Scheme()})
	if err != nil { // the cause may quote a certificate or a key
		return nil, refusedf(v1beta1.ReasonWrongKubeconfig, "the kubeconfig has an invalid certificate or key")
	}
	far = AnyVersion(far)
	return &Clusters{
		Client: far, Reader: far, Destroyer: far, Clock: c.Clock, Endpoint: config.Host, CA: config.CAData, Home: c,
	}, nil
}

// Management returns the identity of this management cluster: the UID of its kube-system namespace,
// read now. If there is no answer, it returns a NotReadyError with v1beta1.ReasonManagementSilent.
func (c *Clusters) Management(ctx context.Context) (types.UID, error) {
	bounded, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	system := &corev1.Namespace{}
	err := c.Reader.Get(bounded, types.NamespacedName{Name: metav1.NamespaceSystem}, system)
	if err != nil && ctx.Err() != nil {
		return "", ctx.Err()
	}
	if err != nil {
		return "", notReadyf(v1beta1.ReasonManagementSilent,
			"cannot read the identity of the management cluster at %s: %s", c.Endpoint, oneLine(err.Error()))
	}
	return system.UID, nil
}

// Silent reports whether an error has v1beta1.ReasonManagementSilent.
func Silent(err error) bool {
	notReady, ok := errors.AsType[*NotReadyError](err)
	return ok && notReady.Reason == v1beta1.ReasonManagementSilent
}
