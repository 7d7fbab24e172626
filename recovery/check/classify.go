package check

import (
	"context"
	"errors"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/render/helm"
	"github.com/refloat-dev/refloat/manifests/render/sops"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
)

// checkOf maps reasons of faults to checks, where the step in which they occur does not tell the
// check.
var checkOf = map[string]verdict.Check{
	v1beta1.ReasonRepositoryUnusable:     verdict.CheckGit,
	v1beta1.ReasonNotPromoted:            verdict.CheckGit,
	v1beta1.ReasonSecretUnusable:         verdict.CheckSecrets,
	v1beta1.ReasonBootstrapSecretInvalid: verdict.CheckBootstrapSecrets,
	v1beta1.ReasonMissingRights:          verdict.CheckRights,
	v1beta1.ReasonInternalError:          verdict.CheckItself,
}

// classify returns which check an error belongs to, and whether the error may pass by itself. For an
// unreachable remote that is false, because a rebuild would not reach it either.
func classify(err error, remotes []verdict.Remote, step verdict.Check) (check verdict.Check, unsure bool) {
	var unreachable *manifests.UnreachableError
	fault := recovery.AsFault(err)
	switch {
	case ofDecryption(err):
		return verdict.CheckDecryption, false
	case ofChart(err):
		return verdict.CheckCharts, false
	case errors.As(err, &unreachable):
		for _, r := range remotes {
			if r.URL == unreachable.URL {
				return verdict.CheckGit, false
			}
		}
		return verdict.CheckSources, false
	case step == verdict.CheckManagement && (fault != nil || capi.Silent(err)):
		return step, false
	case webhookDown(err):
		return verdict.CheckClusterAPI, false
	case fault == nil, errors.Is(err, context.DeadlineExceeded), errors.Is(err, context.Canceled):
		return step, true
	case step == verdict.CheckBootstrapSecrets:
		return step, false
	case step == verdict.CheckRendering && fault.Reason == v1beta1.ReasonClusterManifestsInvalid:
		return verdict.CheckClusterManifest, false
	}
	if named, ok := checkOf[fault.Reason]; ok {
		return named, named == verdict.CheckItself
	}
	return step, false
}

func ofDecryption(err error) bool {
	var missing *sops.MissingKeyError
	return errors.As(err, &missing) || errors.Is(err, sops.ErrDamaged) || errors.Is(err, render.ErrEncrypted)
}

func ofChart(err error) bool {
	var (
		invalid     *helm.InvalidError
		unreachable *manifests.UnreachableError
		missing     *helm.NotFoundError
		changed     *helm.DigestError
	)
	return errors.As(err, &invalid) ||
		errors.As(err, &unreachable) && !unreachable.Git() ||
		errors.As(err, &missing) ||
		errors.As(err, &changed)
}

// webhookDown reports whether a controller of Cluster API does not answer. The API server calls its
// webhook before it accepts an object.
//
// Foreign text: the API server has no reason of its own for a webhook that does not answer.
func webhookDown(err error) bool {
	return apierrors.IsInternalError(err) && strings.Contains(err.Error(), "failed calling webhook")
}
