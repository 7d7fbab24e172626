package run

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/internal/text"
)

// PointFlags choose a recovery point for a run.
type PointFlags struct {
	last                 bool
	name, Before, commit string
}

func (p *PointFlags) add(cmd *cobra.Command) {
	flags := cmd.Flags()
	flags.BoolVar(&p.last, "last-verified", false, "use what the cluster ran last, or the next best recovery point, instead of Git")
	flags.StringVar(&p.name, "point", "", "use the recovery point with this name")
	p.AddBefore(flags)
	flags.StringVar(&p.commit, "commit", "", "use the last recovery point of this commit")
	cmd.MarkFlagsMutuallyExclusive("last-verified", "point", "before", "commit")
}

// AddBefore adds only --before.
func (p *PointFlags) AddBefore(flags *pflag.FlagSet) {
	flags.StringVar(&p.Before, "before", "", "use the last recovery point before this time, such as 2026-03-01T18:00:00Z")
}

var (
	pointName   = regexp.MustCompile(`^[0-9]{8}T[0-9]{6}Z-[0-9a-f]{8}$`)
	commitStart = regexp.MustCompile(`^[0-9a-f]{7,40}$`)
)

// Selector returns nil if no flag is set.
func (p *PointFlags) Selector() (*v1beta1.PointSelector, error) {
	s := &v1beta1.PointSelector{Name: p.name, Commit: strings.ToLower(p.commit)}
	switch {
	case *p == PointFlags{}:
		return nil, nil
	case s.Name != "" && !pointName.MatchString(s.Name):
		return nil, cli.UsageError("--point %q is not the name of a recovery point. List them: refloat get points PLAN", p.name)
	case s.Commit != "" && !commitStart.MatchString(s.Commit):
		return nil, cli.UsageError("--commit %q must have 7 to 40 hexadecimal digits", p.commit)
	case p.Before != "":
		at, err := time.Parse(time.RFC3339, p.Before)
		if err != nil {
			return nil, cli.UsageError("--before %q must be a time with a zone, such as 2026-03-01T18:00:00Z", p.Before)
		}
		s.Before = new(metav1.NewTime(at.Truncate(time.Second)))
	}
	return s, nil
}

// getPoints prints the recovery points that the status of a plan lists.
func getPoints(ctx context.Context, env cli.Env, o getOptions) error {
	if o.name == "" || o.all {
		return cli.UsageError("give the name of one plan, without --all-namespaces: refloat get points PLAN")
	}
	_, plan, err := env.Plan(ctx, o.name)
	if err != nil {
		return err
	}
	points := append([]v1beta1.RecoveryPoint{}, plan.Status.Points...)
	if o.output.Structured() {
		return o.output.Write(env.Out, points)
	}
	if len(points) == 0 {
		env.Say("plan %s has no recovery points. If the controller has a store, each verified rebuild or drill adds one", plan.Name)
		return nil
	}
	rows := [][]string{{"NAME", "COMMIT", "RANK", "DATA", "RUN", "AGE"}}
	for _, p := range points {
		if p.Time == nil {
			env.Say("%s", text.Line(p.Problem, 1024))
			continue
		}
		rank := string(p.Rank)
		if p.Suspect {
			rank += " (during an attack)"
		}
		rows = append(rows, []string{p.Name, fmt.Sprintf("%.12s", p.Commit), rank, cmp.Or(string(p.Data), none), p.Run, cli.Age(p.Time.Time)})
	}
	return cli.WriteTable(env.Out, rows)
}
