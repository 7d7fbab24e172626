package cluster

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/repo"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/planrequest"
	"github.com/refloat-dev/refloat/recovery/report"
)

type verifyOptions struct {
	thorough   bool
	allowExtra bool
	target     repo.Target
	output     cli.Format
	store      cli.StoreFlags

	latest, baseline      bool
	selector, allowedFile string
}

// comparison is one choice of the two sides that verify compares.
type comparison struct {
	// name is how the user chose it.
	name string
	// minArgs and maxArgs limit the number of plan names.
	minArgs, maxArgs int
	// flags are those that apply, besides --output.
	flags string
	run   func(ctx context.Context, env cli.Env, names []string) error
}

// comparison returns the sides that the flags choose.
func (o *verifyOptions) comparison() comparison {
	const verdict = "allow-extra thorough"
	switch {
	case o.baseline:
		return comparison{name: "--baseline", maxArgs: 1, flags: "baseline selector path allow-extra allowed", run: o.compareBaseline}
	case o.target.Git != "":
		return comparison{name: "--git", flags: verdict + " " + repo.TargetFlags, run: o.compareTarget}
	case o.latest:
		return comparison{name: "--latest", minArgs: 1, maxArgs: 1, flags: "latest", run: o.compareLatest}
	}
	return comparison{name: "one plan", minArgs: 1, maxArgs: 1, flags: verdict + " store store-key", run: o.comparePlan}
}

// checkArgs refuses what does not apply to the chosen sides, so that no flag is silently ignored.
func (o *verifyOptions) checkArgs(cmd *cobra.Command, args []string) (err error) {
	c := o.comparison()
	if len(args) < c.minArgs || len(args) > c.maxArgs {
		return cli.UsageError("give one of these: a plan name, --baseline, or --git DIR --path PATH. List plans: refloat get plans")
	}
	if o.output == "html" && !o.baseline {
		return cli.UsageError("-o html is only for --baseline")
	}
	cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
		if f.Changed && f.Name != "output" && !slices.Contains(strings.Fields(c.flags), f.Name) {
			err = cli.UsageError("--%s cannot be combined with %s", f.Name, c.name)
		}
	})
	switch {
	case err != nil:
		return err
	case o.target.Git != "" && cmd.Flags().Changed("namespace"):
		return cli.UsageError("--namespace is for plans; --git compares all namespaces")
	case cli.NotPath(args) != nil:
		return cli.UsageError("give the name of a plan, not a file or directory. For a repository: refloat verify --git DIR --path PATH")
	}
	return nil
}

const verifyHelp = `Compare a live cluster with one of these. Refloat changes no cluster, and never shows values of Secrets.

  PLAN               the commit that the cluster was created from: lists objects that are missing,
                     changed, unhealthy or not in Git, and who changed them. An imported cluster is
                     compared with the newest commit, which becomes a recovery point if they match
  PLAN --latest      the newest commit of the plan: lists what a rebuild would add (+), change (~)
                     or remove (-). For the data that it would lose, see refloat loss
  --baseline [PLAN]  for each plan of the namespace, the newest commit of the paths that more than
                     half of the plans list, or of --path. The source of PLAN renders them
  --git DIR          any repository. The cluster is that of --kubeconfig and --context

Exit codes: 0 they match; 1 they differ, or a cluster has objects that are not in Git;
2 wrong usage; 3 unknown.`

// NewVerifyCommand returns refloat verify.
func NewVerifyCommand(env cli.Env) *cobra.Command {
	o := &verifyOptions{}
	cmd := &cobra.Command{
		Use:        "verify PLAN [--latest] | --baseline [PLAN] | --git URL_OR_DIR --path PATH",
		SuggestFor: []string{"diff", "compare"},
		Short:      "Compare a live cluster with Git",
		Long:       verifyHelp,
		Args:       o.checkArgs,
		RunE: func(cmd *cobra.Command, args []string) error {
			return cli.OrUnknown(o.comparison().run(cmd.Context(), env, args))
		},
	}
	flags := cmd.Flags()
	o.target.AddFlags(flags)
	o.store.Add(flags)
	flags.BoolVar(&o.latest, "latest", false, "compare with the newest commit of the plan")
	flags.BoolVar(&o.baseline, "baseline", false, "compare all clusters with the manifests that they share")
	flags.StringVarP(&o.selector, "selector", "l", "", "with --baseline, select plans by label, e.g. tier=prod")
	flags.StringVar(&o.allowedFile, "allowed", "", "with --baseline, a YAML file with the allowed differences")
	flags.BoolVar(&o.allowExtra, "allow-extra", false, "do not fail on objects that are not in Git")
	flags.BoolVar(&o.thorough, "thorough", false, "also check each object with a server-side dry run")
	o.output.AddFlagWith(flags, "output format: text, json or yaml; with --baseline also html", "html")
	return cmd
}

// comparePlan compares the cluster of a plan with the commit that it was created from.
func (o *verifyOptions) comparePlan(ctx context.Context, env cli.Env, names []string) error {
	c, e, namespace, err := connectWithEngine(env)
	if err != nil {
		return err
	}
	plan, err := cli.FindPlan(ctx, c, namespace, names[0])
	if err != nil { // a wrong name is wrong usage, not unknown
		return err
	}
	// The controller uses only its own store.
	if ask := askerFor(ctx, c, plan); ask != nil && o.store == (cli.StoreFlags{}) {
		answer, err := ask(v1beta1.RequestVerify, planrequest.Options{Thorough: o.thorough})
		if err != nil {
			return err
		}
		env.SayEach("note: %s", answer.Warnings)
		return o.printResult(env, answer.Verification)
	}
	points, err := o.store.Of(env)
	if err != nil {
		return err
	}
	v, err := controller.VerifyPlan(ctx, access.ForUser(c, ""), controller.VerifyOptions{
		Points: points,
		Engine: e, Namespace: namespace, Plan: names[0], Thorough: o.thorough, AllowExtra: o.allowExtra, Tell: progressPrinter(env.Err),
		Note: func(note string) { env.Say("note: %s", note) },
	})
	if err != nil {
		return err
	}
	return o.printResult(env, v.Verification)
}

// progressPrinter returns a function that prints each reason for waiting once.
func progressPrinter(w io.Writer) func(recovery.Activity) {
	message := ""
	return func(p recovery.Activity) {
		if p.Waiting != message {
			message = p.Waiting
			cli.Line(w, "waiting for %s", p.Waiting)
		}
	}
}

// printResult prints the result and returns the exit code.
func (o *verifyOptions) printResult(env cli.Env, v *report.Verification) error {
	err := env.Answer(o.output, verifiedOutput{Matches: v.Matches(), Verification: v})
	if err == nil && (!v.Matches() || v.Extra > 0 && !o.allowExtra) {
		return cli.ErrFailed
	}
	return err
}

// verifiedOutput is the output of verify. As JSON and YAML, it has the same fields as the report.
type verifiedOutput struct {
	Matches bool `json:"matches"`
	*report.Verification
}

// connectWithEngine is access.connect for commands that also render plans themselves.
func connectWithEngine(env cli.Env) (c client.Client, e engine.Engine, namespace string, err error) {
	if c, namespace, err = env.Connect(); err == nil {
		e, err = userEngine()
	}
	return c, e, namespace, err
}

// userEngine returns an engine with the user's cache.
func userEngine() (engine.Engine, error) {
	cache, err := cli.UserCache()
	if err != nil {
		return nil, err
	}
	return engine.New(engine.Options{CacheDir: cache}), nil
}

// WriteText writes the output for people.
func (v verifiedOutput) WriteText(w io.Writer) error {
	var b bytes.Buffer
	for _, group := range []struct {
		word     string
		findings []report.Finding
	}{
		{"missing", v.Details.Missing}, {"changed", v.Details.Changed}, {"extra", v.Details.Extra},
		{"unhealthy", v.Details.Unhealthy}, {"not provable", v.Details.NotProvable}, {"not reported", v.Details.NotReported},
		{"weak", v.Details.Weak}, {"exempt", v.Details.Exempt},
	} {
		for _, f := range group.findings {
			fmt.Fprintf(&b, "%-12s  %s", group.word, f.ID)
			if f.Origin != "" {
				fmt.Fprintf(&b, "  (%s)", f.Origin)
			}
			if detail := f.Explained(); detail != "" {
				b.WriteString(": " + detail)
			}
			b.WriteByte('\n')
		}
	}
	for _, g := range v.Others {
		fmt.Fprintf(&b, "%-12s  %d not in the repository: %s\n", g.Class, g.Count, g.Reason)
	}
	b.WriteString(v.Summary() + "\n")
	_, err := w.Write(b.Bytes())
	return err
}
