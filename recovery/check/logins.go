package check

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/recovery/controller/work"
	"github.com/refloat-dev/refloat/recovery/engine"
)

// loginLimit is short, because a server behind a firewall uses it up in each check.
const loginLimit = 5 * time.Second

// loginsWork asks each repository for its references, with the credentials that Flux or Argo CD will use.
func loginsWork(ctx context.Context, s *Subject) (found []Finding) {
	rendered := s.Manifests.Rendered
	answers := make([]error, len(rendered.Logins))
	var tries []func() error
	for i, l := range rendered.Logins {
		tries = append(tries, func() error {
			answers[i] = tryLogin(ctx, s, l)
			return nil
		})
	}
	if err := work.Parallel(ctx, tries...); err != nil {
		return failure(err)
	}
	// Another host may admit only the cluster, so its refusal says nothing certain about the credentials.
	remotes := sync.OnceValue(func() []string { return admitting(ctx, s) })
	for i, l := range rendered.Logins {
		for _, f := range judgeLogin(l, answers[i], rendered.Scrub) {
			if f.Severity == Blocker && !slices.ContainsFunc(remotes(), l.OnHostOf) {
				f.Severity = Warning
			}
			found = append(found, f)
		}
	}
	return found
}

// tryLogin returns the answer of a repository. Checks of one namespace share it, as they do for their own repositories.
func tryLogin(ctx context.Context, s *Subject, l gitops.Login) error {
	request := engine.RenderRequest{
		Source: v1beta1.GitSource{URL: l.URL}, Access: engine.Access{Auth: l.Auth}, Namespace: s.scope().Namespace, Since: s.Renderer.Since,
	}
	answers, err := s.Engine.Probe(ctx, request, loginLimit)
	if err != nil || len(answers) == 0 {
		return err
	}
	return answers[0].Err
}

// admitting returns the remotes of the plan's repository that answer to the plan's own credentials.
func admitting(ctx context.Context, s *Subject) (remotes []string) {
	src := s.scope().Spec.Source
	access, err := s.Source(ctx, s.scope(), src)
	if err != nil {
		return nil // another check reports it
	}
	request := engine.RenderRequest{Source: src, Access: access, Namespace: s.scope().Namespace, Since: s.Renderer.Since}
	answers, _ := s.Engine.Probe(ctx, request, loginLimit) // the rendering accepted the same source
	for _, a := range answers {
		if a.Err == nil {
			remotes = append(remotes, a.URL)
		}
	}
	return remotes
}

// judgeLogin returns the finding for the answer of a repository. Only the refusal of a Secret can block. Without a
// Secret, an operator may add one that Refloat does not know.
func judgeLogin(l gitops.Login, answer error, scrub func(string) string) []Finding {
	_, noRef := errors.AsType[*git.RefNotFoundError](answer)
	if answer == nil || noRef || errors.Is(answer, git.ErrEmptyRepository) {
		return nil // the server has accepted the credentials
	}
	unreachable, _ := errors.AsType[*manifests.UnreachableError](answer)
	refused := unreachable != nil && (unreachable.Why == manifests.Denied || unreachable.Why == manifests.Absent)
	reason := scrub(answer.Error())
	switch anonymous := l.Secret.Name == ""; {
	case refused && anonymous:
		return warning(fmt.Sprintf("%s has no Secret in Git or in spec.bootstrapSecrets, and may not sync on a new cluster: %s",
			l.Reader, reason), "")
	case anonymous:
		return nil
	case refused:
		return blocker(fmt.Sprintf("%s cannot read its repository with %s, so it would not sync on a new cluster: %s",
			l.Reader, l.Secret, reason), "")
	}
	return warning(fmt.Sprintf("%s, which %s uses, could not be tried from the management cluster: %s", l.Secret, l.Reader, reason), "")
}
