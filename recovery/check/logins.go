package check

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/source"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
	"github.com/refloat-dev/refloat/recovery/controller/work"
	"github.com/refloat-dev/refloat/recovery/engine"
)

// loginLimit is short, because a server behind a firewall uses it up in each evaluation.
const loginLimit = 5 * time.Second

// logins asks each repository for its references, with the credentials that Flux or Argo CD will use.
func (e *evaluation) logins(ctx context.Context) error {
	if e.manifests == nil {
		return nil
	}
	rendered := e.manifests.Rendered
	answers := make([]error, len(rendered.Logins))
	var group errgroup.Group
	for i, l := range rendered.Logins {
		group.Go(func() error {
			return work.Safely(ctx, func() error {
				answers[i] = e.try(ctx, l)
				return nil
			})
		})
	}
	if err := group.Wait(); err != nil {
		return err
	}
	// Another host may admit only the cluster, so its refusal says nothing certain about the credentials.
	admitting := sync.OnceValue(func() []string { return e.admitting(ctx) })
	for i, l := range rendered.Logins {
		if fault, found := judgeLogin(l, answers[i], rendered.Scrub); found {
			fault.Warning = fault.Warning || !slices.ContainsFunc(admitting(), l.OnHostOf)
			e.facts.Faults = append(e.facts.Faults, fault)
		}
	}
	return nil
}

// try returns the answer of a repository. Evaluations of one namespace share it, as they do for their own repositories.
func (e *evaluation) try(ctx context.Context, l gitops.Login) error {
	request := engine.RenderRequest{
		Source: v1beta1.GitSource{URL: l.URL}, Access: engine.Access{Auth: l.Auth}, Namespace: e.run.Namespace, Since: e.Renderer.Since,
	}
	answers, err := e.Engine.Probe(ctx, request, loginLimit)
	if err != nil || len(answers) == 0 {
		return err
	}
	return answers[0].Err
}

// admitting returns the remotes of the plan's repository that answer to the plan's own credentials.
func (e *evaluation) admitting(ctx context.Context) (remotes []string) {
	src := e.run.Status.Pinned.Plan.Source
	access, err := e.Checker.Source(ctx, e.run, src)
	if err != nil {
		return nil // another check reports it
	}
	request := engine.RenderRequest{Source: src, Access: access, Namespace: e.run.Namespace, Since: e.Renderer.Since}
	answers, _ := e.Engine.Probe(ctx, request, loginLimit) // the rendering accepted the same source
	for _, a := range answers {
		if a.Err == nil {
			remotes = append(remotes, a.URL)
		}
	}
	return remotes
}

// judgeLogin returns the finding for the answer of a repository. Only the refusal of a Secret can block. Without a
// Secret, an operator may add one that Refloat does not know.
func judgeLogin(l gitops.Login, answer error, scrub func(string) string) (fault verdict.Fault, found bool) {
	_, noRef := errors.AsType[*source.RefNotFoundError](answer)
	if answer == nil || noRef || errors.Is(answer, source.ErrEmptyRepository) {
		return fault, false // the server has accepted the credentials
	}
	unreachable, _ := errors.AsType[*manifests.UnreachableError](answer)
	refused := unreachable != nil && (unreachable.Why == manifests.Denied || unreachable.Why == manifests.Absent)
	reason := scrub(answer.Error())
	fault = verdict.Fault{Check: verdict.CheckSources, Warning: true}
	switch anonymous := l.Secret.Name == ""; {
	case refused && anonymous:
		fault.Message = fmt.Sprintf("%s has no Secret in Git or in spec.bootstrapSecrets, and may not sync on a new cluster: %s",
			l.Reader, reason)
	case anonymous:
		return fault, false
	case refused:
		fault.Warning = false
		fault.Message = fmt.Sprintf("%s cannot read its repository with %s, so it would not sync on a new cluster: %s",
			l.Reader, l.Secret, reason)
	default:
		fault.Message = fmt.Sprintf("%s, which %s uses, could not be tried from the management cluster: %s", l.Secret, l.Reader, reason)
	}
	return fault, true
}
