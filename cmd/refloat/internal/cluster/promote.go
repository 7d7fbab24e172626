package cluster

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/fleet/request"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/internal/username"
	"github.com/refloat-dev/refloat/manifests/source"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/recovery/controller"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/planrequest"
	"github.com/refloat-dev/refloat/recovery/promotion"
)

type promoteOptions struct {
	commit            string
	approve, rollback bool
	output            cli.Format
}

// promotionView is the output of promote.
type promotionView struct {
	Plan string `json:"plan"`
	From string `json:"from"`
	// Current is the commit of the plan before the promotion.
	Current    string                `json:"current,omitempty"`
	Candidates []promotion.Candidate `json:"candidates,omitempty"`
	// Commit is the commit to promote; empty if there is none.
	Commit  string         `json:"commit,omitempty"`
	Commits []git.LogEntry `json:"commits,omitempty"`
	// Objects is nil if the cluster could not be compared.
	Objects  *difference `json:"objects,omitempty"`
	Promoted bool        `json:"promoted"`
}

// NewPromoteCommand returns refloat cluster promote.
func NewPromoteCommand(env cli.Env) *cobra.Command {
	o := &promoteOptions{}
	cmd := &cobra.Command{
		Use:   "promote PLAN",
		Short: "Promote a verified commit, such as from QA to production",
		Long: `Find the newest recovery point of the plan in spec.source.promotedFrom that qualifies, and show the commits
and objects that would change. With --commit and --approve, Refloat writes the commit and the name of its point
to the plan. The next rebuild checks that point and uses the commit; the running cluster is not changed. If
that rebuild needs approval, another user must give it.

Exit codes: 0 the commit can be or was promoted, or the plan already has it; 1 refused;
2 wrong usage; 3 unknown.`,
		Args: cli.OneArg("the name of a plan"),
		RunE: func(cmd *cobra.Command, args []string) error {
			if o.approve && o.commit == "" {
				return cli.UsageError("--approve requires --commit. To find the commit: refloat cluster promote %s", args[0])
			}
			if o.commit != "" && !source.FullCommit.MatchString(o.commit) {
				return cli.UsageError("--commit must be the full hash of a commit, not %q", o.commit)
			}
			return o.run(cmd.Context(), env, args[0])
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&o.commit, "commit", "", "full hash of the commit to promote (default: the newest that qualifies)")
	flags.BoolVar(&o.approve, "approve", false, "write --commit to the plan")
	flags.BoolVar(&o.rollback, "rollback", false, "accept a commit that does not contain the plan's current one")
	o.output.AddFlag(flags)
	return cmd
}

func (o *promoteOptions) run(ctx context.Context, env cli.Env, name string) error {
	c, plan, err := env.Plan(ctx, name)
	if err != nil {
		return cli.OrUnknown(err)
	}
	src := plan.Spec.Source
	if src.PromotedFrom == nil {
		return cli.UsageError("plan %s has no spec.source.promotedFrom; see docs/guides/promotion.md", name)
	}
	origin, err := promotion.Origin(ctx, c, plan)
	if err != nil {
		return cli.OrUnknown(err)
	}
	running, err := promotion.Running(ctx, c, origin)
	if err != nil {
		return cli.OrUnknown(err)
	}
	record, err := request.RecordOf(ctx, c, origin)
	if err != nil {
		return cli.OrUnknown(err)
	}
	v := &promotionView{
		Plan:       name,
		From:       origin.Name,
		Current:    src.Ref.Commit,
		Candidates: promotion.Candidates(src, origin, record, running, time.Now()),
	}
	err = o.promote(ctx, env, c, plan, v)
	if written := o.output.Print(env.Out, v); err != nil || written != nil {
		return cmp.Or(err, written)
	}
	env.Say("%s", o.next(v, plan.Namespace))
	return nil
}

// promote fills in the view, and writes the commit to the plan if the user approved it.
func (o *promoteOptions) promote(ctx context.Context, env cli.Env, c client.Client, plan *v1beta1.RecoveryPlan, v *promotionView) error {
	to := promotion.Choose(v.Candidates, o.commit)
	switch {
	case to == nil && o.commit == "":
		return fmt.Errorf("no commit of plan %s can be promoted yet. List its recovery points: refloat get points %[1]s", v.From)
	case to == nil:
		return fmt.Errorf("plan %s lists no verified recovery point of commit %.12s", v.From, o.commit)
	case to.Refused != "":
		return fmt.Errorf("commit %.12s cannot be promoted: %s", to.Commit, to.Refused)
	case to.Commit == v.Current && slices.Contains(to.Points, plan.Spec.Source.PromotedFrom.Point):
		return nil
	}
	preview, err := previewPromotion(ctx, c, plan, to.Commit)
	if err != nil {
		return cli.OrUnknown(err)
	}
	if !preview.Forward && !o.rollback {
		return fmt.Errorf("commit %.12s does not contain commit %.12s of plan %s, or is more than %d commits ahead of it. "+
			"To promote it anyway, add --rollback", to.Commit, v.Current, v.Plan, git.LogDepth)
	}
	standbys, err := promotion.Standbys(ctx, c, plan, to.Commit)
	env.SayEach("warning: plan %s takes over in a failover, but does not have this commit; promote it, too", standbys)
	if err != nil {
		return cli.OrUnknown(err)
	}
	env.Warn(preview.Warnings)
	v.Commit, v.Commits, v.Objects = to.Commit, preview.Added, differenceOf(preview.Commit, preview.Verification)
	if !o.approve {
		return nil
	}
	user, err := username.Ask(ctx, c)
	if err != nil {
		return cli.OrUnknown(fmt.Errorf("ask the management cluster for your user name: %w", err))
	}
	err = promotion.Apply(ctx, c, plan, *to, user)
	v.Promoted = err == nil
	return cli.OrUnknown(err)
}

// previewPromotion asks the controller only for an administrator. Other users can preview a repository that needs no Secret.
func previewPromotion(ctx context.Context, c client.Client, plan *v1beta1.RecoveryPlan, commit string) (planrequest.Answer, error) {
	if ask := askerFor(ctx, c, plan); ask != nil {
		if answer, err := ask(v1beta1.RequestPreviewPromotion, planrequest.Options{Commit: commit}); !apierrors.IsForbidden(err) {
			return answer, err
		}
	}
	e, err := userEngine()
	if err != nil {
		return planrequest.Answer{}, err
	}
	return controller.PreviewPromotion(ctx, access.ForUser(c, ""), e, plan, commit, nil)
}

// next says what happened, and what the user can do now.
func (o *promoteOptions) next(v *promotionView, namespace string) string {
	switch {
	case v.Commit == "":
		return fmt.Sprintf("Plan %s already has commit %.12s.", v.Plan, v.Current)
	case v.Promoted:
		return fmt.Sprintf("Promoted plan %s to commit %.12s. To deploy it: refloat rebuild %[1]s -n %[3]s", v.Plan, v.Commit, namespace)
	}
	command := fmt.Sprintf("refloat cluster promote %s -n %s --commit %s --approve", v.Plan, namespace, v.Commit)
	if o.rollback {
		command += " --rollback"
	}
	return "Nothing was changed. To promote: " + command
}

// WriteText writes the output for people.
func (v *promotionView) WriteText(w io.Writer) error {
	const mostCandidates, mostCommits = 10, 50
	var b strings.Builder
	if len(v.Candidates) > 0 {
		cli.Line(&b, "Commits of plan %s:", v.From)
	}
	for _, c := range v.Candidates[:min(len(v.Candidates), mostCandidates)] {
		if c.Refused != "" {
			cli.Line(&b, "  %.12s  refused: %s", c.Commit, c.Refused)
		} else {
			cli.Line(&b, "  %.12s  verified for %s, recovery point %s",
				c.Commit, text.Duration(time.Duration(c.VerifiedSeconds)*time.Second), c.Points[0])
		}
	}
	if v.Commit != "" {
		cli.Line(&b, "\nPlan %s: %.12s -> %.12s", v.Plan, cmp.Or(v.Current, "no commit"), v.Commit)
	}
	for _, c := range v.Commits[:min(len(v.Commits), mostCommits)] {
		cli.Line(&b, "  %.12s  %q", c.Commit, c.Subject)
	}
	if more := len(v.Commits) - mostCommits; more > 0 {
		cli.Line(&b, "  and %d more", more)
	}
	if v.Objects != nil {
		b.WriteString("\n")
		_ = v.Objects.WriteText(&b) // a strings.Builder never fails
	}
	_, err := io.WriteString(w, b.String())
	return err
}
