package main

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/controller"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/planrequest"
	"github.com/refloat-dev/refloat/recovery/report"
)

type verifyOptions struct {
	thorough   bool
	allowExtra bool
	target     targetOptions
	output     outputFormat
	store      storeFlags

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
	run   func(ctx context.Context, env terminal, names []string) error
}

// comparison returns the sides that the flags choose.
func (o *verifyOptions) comparison() comparison {
	const verdict = "allow-extra thorough"
	switch {
	case o.baseline:
		return comparison{name: "--baseline", maxArgs: 1, flags: "baseline selector path allow-extra allowed", run: o.compareBaseline}
	case o.target.git != "":
		return comparison{name: "--git", flags: verdict + " " + targetFlags, run: o.compareTarget}
	case o.latest:
		return comparison{name: "--latest", minArgs: 1, maxArgs: 1, flags: "latest", run: o.compareLatest}
	}
	return comparison{name: "one plan", minArgs: 1, maxArgs: 1, flags: verdict + " store store-key", run: o.comparePlan}
}

// checkArgs refuses what does not apply to the chosen sides, so that no flag is silently ignored.
func (o *verifyOptions) checkArgs(cmd *cobra.Command, args []string) (err error) {
	c := o.comparison()
	if len(args) < c.minArgs || len(args) > c.maxArgs {
		return usageError("give one of these: a plan name, --baseline, or --git DIR --path PATH. List plans: refloat get plans")
	}
	if o.output == "html" && !o.baseline {
		return usageError("-o html is only for --baseline")
	}
	cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
		if f.Changed && f.Name != "output" && !slices.Contains(strings.Fields(c.flags), f.Name) {
			err = usageError("--%s cannot be combined with %s", f.Name, c.name)
		}
	})
	switch {
	case err != nil:
		return err
	case o.target.git != "" && cmd.Flags().Changed("namespace"):
		return usageError("--namespace is for plans; --git compares all namespaces")
	case notFile(args) != nil:
		return usageError("give the name of a plan, not a file or directory. For a repository: refloat verify --git DIR --path PATH")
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

func newVerifyCommand(env terminal) *cobra.Command {
	o := &verifyOptions{}
	cmd := &cobra.Command{
		Use:        "verify PLAN [--latest] | --baseline [PLAN] | --git URL_OR_DIR --path PATH",
		SuggestFor: []string{"diff", "compare"},
		Short:      "Compare a live cluster with Git",
		Long:       verifyHelp,
		Args:       o.checkArgs,
		RunE: func(cmd *cobra.Command, args []string) error {
			return orUnknown(o.comparison().run(cmd.Context(), env, args))
		},
	}
	flags := cmd.Flags()
	o.target.addFlags(flags)
	o.store.add(flags)
	flags.BoolVar(&o.latest, "latest", false, "compare with the newest commit of the plan")
	flags.BoolVar(&o.baseline, "baseline", false, "compare all clusters with the manifests that they share")
	flags.StringVarP(&o.selector, "selector", "l", "", "with --baseline, select plans by label, e.g. tier=prod")
	flags.StringVar(&o.allowedFile, "allowed", "", "with --baseline, a YAML file with the allowed differences")
	flags.BoolVar(&o.allowExtra, "allow-extra", false, "do not fail on objects that are not in Git")
	flags.BoolVar(&o.thorough, "thorough", false, "also check each object with a server-side dry run")
	o.output.addFlagWith(flags, "output format: text, json or yaml; with --baseline also html", "html")
	return cmd
}

// comparePlan compares the cluster of a plan with the commit that it was created from.
func (o *verifyOptions) comparePlan(ctx context.Context, env terminal, names []string) error {
	c, e, namespace, err := connectWithEngine(env)
	if err != nil {
		return err
	}
	plan, err := findPlan(ctx, c, namespace, names[0])
	if err != nil { // a wrong name is wrong usage, not unknown
		return err
	}
	// The controller uses only its own store.
	if ask := askerFor(ctx, c, plan); ask != nil && o.store == (storeFlags{}) {
		answer, err := ask(v1beta1.RequestVerify, planrequest.Options{Thorough: o.thorough})
		if err != nil {
			return err
		}
		env.sayEach("note: %s", answer.Warnings)
		return o.printResult(env, answer.Verification)
	}
	points, err := o.store.of(env)
	if err != nil {
		return err
	}
	v, err := controller.VerifyPlan(ctx, c, controller.VerifyOptions{
		Points: points,
		Engine: e, Namespace: namespace, Plan: names[0], Thorough: o.thorough, AllowExtra: o.allowExtra, Tell: progressPrinter(env.Err),
		Note: func(note string) { env.say("note: %s", note) },
	})
	if err != nil {
		return err
	}
	return o.printResult(env, v.Verification)
}

// progressPrinter returns a function that prints each reason for waiting once.
func progressPrinter(w io.Writer) func(engine.ApplyProgress) {
	message := ""
	return func(p engine.ApplyProgress) {
		if p.Waiting != message {
			message = p.Waiting
			say(w, "waiting for %s", p.Waiting)
		}
	}
}

// printResult prints the result and returns the exit code.
func (o *verifyOptions) printResult(env terminal, v *report.Verification) error {
	err := o.output.print(env.Out, verifiedOutput{Matches: v.Matches(), Verification: v})
	if err == nil && (!v.Matches() || v.Extra > 0 && !o.allowExtra) {
		return errFailed
	}
	return err
}

// verifiedOutput is the output of verify. As JSON and YAML, it has the same fields as the report.
type verifiedOutput struct {
	Matches bool `json:"matches"`
	*report.Verification
}

// connectWithEngine is access.connect for commands that also render plans themselves.
func connectWithEngine(env terminal) (c client.Client, e engine.Engine, namespace string, err error) {
	if c, namespace, err = env.connect(); err == nil {
		e, err = userEngine()
	}
	return c, e, namespace, err
}

// userEngine returns an engine with the user's cache.
func userEngine() (engine.Engine, error) {
	cache, err := userCache()
	if err != nil {
		return nil, err
	}
	return engine.New(engine.Options{CacheDir: cache}), nil
}

// userCache returns the directory that keeps fetched commits between commands.
func userCache() (string, error) {
	dir, err := os.UserCacheDir()
	if err != nil {
		return "", fmt.Errorf("find the cache directory: %w", err)
	}
	return filepath.Join(dir, "refloat", "git"), nil
}

// WriteText writes the output for people.
func (v verifiedOutput) WriteText(w io.Writer) error {
	var b bytes.Buffer
	b.WriteString(v.Summary() + "\n")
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
	_, err := w.Write(b.Bytes())
	return err
}
