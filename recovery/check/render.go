package check

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/render/helm"
	"github.com/refloat-dev/refloat/manifests/render/sops"
	"github.com/refloat-dev/refloat/manifests/source/chart"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
	"github.com/refloat-dev/refloat/recovery/engine"
)

const (
	// probeLimit limits the request to one remote of the repository, and renderLimit fetching and rendering.
	probeLimit  = 20 * time.Second
	renderLimit = 4 * time.Minute
)

// commitRenders fetches and renders the commit of a run.
func commitRenders(ctx context.Context, s *Subject) []Finding {
	run := s.run
	bounded, cancel := leaveTimeForPoint(ctx, s)
	defer cancel()
	var queued atomic.Bool
	var err error
	s.Manifests, err = s.Renderer.With(s.point).Render(render.OnQueue(bounded, func(int) { queued.Store(true) }), s.scope(), "")
	if late := err != nil && ctx.Err() == nil && bounded.Err() != nil; late && queued.Load() {
		s.Manifests, err = s.Renderer.With(s.point).Render(ctx, s.scope(), "") // our own queue is no reason to skip a commit
	} else if late {
		err = fmt.Errorf("fetching and rendering took half of the time for the preflight: %w", bounded.Err())
	}
	// Errors of the management cluster say nothing about the commit, and a server gets time to come back.
	s.silent = errors.Is(err, manifests.ErrTemporary) || helm.Temporary(err) || errors.Is(err, context.DeadlineExceeded)
	s.badCommit = recovery.AsFault(err) != nil
	if !s.badCommit && s.silent && run.Status.StartedAt != nil {
		waited := s.Clock.Since(run.Status.StartedAt.Time) - recovery.Paused(run, v1beta1.PhasePreflight)
		s.badCommit = waited >= fetchTimeout
	}
	if fault := recovery.AsFault(err); fault != nil && fault.Reason == v1beta1.ReasonDrillRefused {
		err = fault.WithRemedy(
			fmt.Sprintf("see what a drill changes: refloat plan %s --drill -n %s", run.Spec.PlanRef.Name, run.Namespace),
			"set in spec.drill of the plan how to treat the objects in the message")
	}
	return failure(err)
}

// askRemotes asks each remote of the repository for its commit, unless the credentials are missing.
func askRemotes(ctx context.Context, s *Subject) []Finding {
	if s.credentials == nil {
		return nil
	}
	plan := s.scope().Spec
	request := engine.RequestFor(plan, s.scope().Namespace, plan.Cluster.Name, "", *s.credentials)
	request.Since = s.Renderer.Since
	var err error
	s.remotes, err = s.Engine.Probe(ctx, request, probeLimit)
	return failure(err)
}

// rendersTwice renders as a rebuild would, first without pins and then with the pins of the first result.
func rendersTwice(ctx context.Context, s *Subject) []Finding {
	if s.blind {
		return nil
	}
	confirming := *s.Renderer
	confirming.Confirm = true
	m, err := confirming.RenderFrozen(ctx, s.scope(), "", nil)
	if err != nil {
		s.renderErr = err
		return renderFailure(err, s.remotes)
	}
	s.Manifests = m
	first := m.Rendered
	second, err := confirming.RenderFrozen(ctx, m.Pin(s.scope()), first.Commit, first.Frozen)
	if err != nil {
		return renderFailure(fmt.Errorf("render the same commit again: %w", err), s.remotes)
	}
	s.unsteady = second.Rendered.Digest != first.Digest || second.Rendered.ClusterDigest != first.ClusterDigest
	return nil
}

// renderFailure returns the finding for an error of the rendering, named after the input that failed.
func renderFailure(err error, remotes []git.Probed) []Finding {
	f := failure(err)[0]
	unreachable, _ := errors.AsType[*manifests.UnreachableError](err)
	switch {
	case ofDecryption(err):
		f.Check, f.Severity = "Decryption", Blocker
	case ofChart(err), unreachable != nil && !unreachable.Git():
		f.Check, f.Severity = "Charts", Blocker
	case unreachable != nil && slices.ContainsFunc(remotes, func(r git.Probed) bool { return r.URL == unreachable.URL }):
		f.Check = verdict.CheckGit
	case unreachable != nil:
		f.Check = checkSources
	case f.Severity == Blocker && f.Check == "" && recovery.AsFault(err) != nil:
		f.Check = inputs[recovery.AsFault(err).Reason]
	}
	if f.Check == verdict.CheckGit && len(remotes) > 0 && serving(remotes) == nil {
		return nil // remotesAnswer reports it, with the answer of each remote
	}
	return []Finding{f}
}

// inputs has the name of the input that a reason of the renderer is about.
var inputs = map[string]string{
	v1beta1.ReasonRepositoryUnusable:      verdict.CheckGit,
	v1beta1.ReasonNotPromoted:             verdict.CheckGit,
	v1beta1.ReasonSecretUnusable:          checkSecrets,
	v1beta1.ReasonClusterManifestsInvalid: "ClusterManifests",
}

func ofDecryption(err error) bool {
	var missing *sops.MissingKeyError
	return errors.As(err, &missing) || errors.Is(err, sops.ErrDamaged) || errors.Is(err, render.ErrEncrypted)
}

func ofChart(err error) bool {
	var (
		invalid *chart.InvalidError
		missing *chart.NotFoundError
		changed *chart.DigestError
	)
	return errors.As(err, &invalid) || errors.As(err, &missing) || errors.As(err, &changed)
}

// serving returns the first remote that answers; nil if none does.
func serving(remotes []git.Probed) *git.Probed {
	if i := slices.IndexFunc(remotes, func(r git.Probed) bool { return r.Err == nil }); i >= 0 {
		return &remotes[i]
	}
	return nil
}

// remotesAnswer judges the repository and its mirrors. An unreachable one is a warning if another one or the cache has the
// commit, which the plan must then name by its hash.
func remotesAnswer(_ context.Context, s *Subject) (found []Finding) {
	if len(s.remotes) == 0 {
		return nil
	}
	served := serving(s.remotes)
	if served == nil {
		var answers []string
		for _, r := range s.remotes {
			answers = append(answers, r.Err.Error())
		}
		const none = "neither the repository nor a mirror can be read"
		why := strings.Join(answers, "; ")
		if s.Manifests == nil {
			return blocker(none+": "+why, "")
		}
		return warning(fmt.Sprintf("%s; commit %.12s is only in the cache: %s", none, s.Manifests.Rendered.Commit, why), "")
	}
	for _, r := range s.remotes {
		if r.Err != nil {
			found = append(found, warning(fmt.Sprintf("%v; a rebuild would use %s instead of %s", r.Err, served.URL, r.URL), "")...)
		}
	}
	return append(found, behind(s.remotes)...)
}

// behind returns a warning for each mirror that differs from the first remote that names its commit.
func behind(remotes []git.Probed) (found []Finding) {
	var first *git.Probed
	for i := range remotes {
		r := &remotes[i]
		switch {
		case r.Err != nil || r.Tip == "":
		case first == nil:
			first = r
		case r.Tip != first.Tip:
			message := fmt.Sprintf("mirror %s is at %.12s, but %s is at %.12s", r.URL, r.Tip, first.URL, first.Tip)
			found = append(found, warning(message, "update the mirror, or a rebuild from it uses another commit")...)
		}
	}
	return found
}

// rendersAlike blocks a commit that renders differently each time.
func rendersAlike(_ context.Context, s *Subject) []Finding {
	if !s.unsteady {
		return nil
	}
	commit := s.Manifests.Rendered.Commit
	return blocker(fmt.Sprintf("commit %.12s renders differently each time, so a run may fail after a restart of the controller", commit),
		"look for a remote base or a chart with random values")
}

// onlyCached warns of other repositories that only the cache can serve.
func onlyCached(_ context.Context, s *Subject) []Finding {
	r := s.Manifests.Rendered
	if len(r.OnlyCached) == 0 {
		return nil
	}
	return warning(r.Scrub(someOf(r.OnlyCached)), "fix the address, or add a mirror to spec.dependencyMirrors")
}
