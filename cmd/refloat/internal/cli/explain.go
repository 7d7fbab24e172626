package cli

import (
	"context"
	"errors"
	"fmt"
	"net"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	utilnet "k8s.io/apimachinery/pkg/util/net"
)

// Explain adds to an error of the management cluster what to do about it.
//
// Foreign text: the API server answers NotFound both for a missing object and for a missing kind.
func Explain(err error, doing string) error {
	err = WithoutSecrets(err)
	switch {
	case err == nil:
		return nil
	case meta.IsNoMatchError(err),
		apierrors.IsNotFound(err) && strings.Contains(err.Error(), "the server could not find the requested resource"):
		return fmt.Errorf("%s: the cluster does not serve Refloat's API. Is it the management cluster, and is Refloat installed?", doing)
	case missingNamespace(err) != "":
		return UsageError("%s: namespace %q does not exist. Correct metadata.namespace or -n, or create it: kubectl create namespace %[2]s",
			doing, missingNamespace(err))
	case apierrors.IsInvalid(err), apierrors.IsBadRequest(err):
		return UsageError("%s: %w", doing, err)
	case errors.Is(err, context.Canceled):
		return fmt.Errorf("%s: interrupted", doing)
	case utilnet.IsConnectionRefused(err):
		return fmt.Errorf("%s: the management cluster does not answer. To start a stopped sandbox: refloat sandbox up (%w)",
			doing, refusedBy(err))
	default:
		return fmt.Errorf("%s: %w", doing, err)
	}
}

// missingNamespace returns the name of the namespace whose absence is the error; else "".
func missingNamespace(err error) string {
	status, ok := errors.AsType[*apierrors.StatusError](err)
	if ok && apierrors.IsNotFound(err) && status.ErrStatus.Details != nil && status.ErrStatus.Details.Kind == "namespaces" {
		return status.ErrStatus.Details.Name
	}
	return ""
}

// refusedBy returns the part of an error with the address that refused the connection.
func refusedBy(err error) error {
	if refused, ok := errors.AsType[*net.OpError](err); ok {
		return refused
	}
	return err
}
