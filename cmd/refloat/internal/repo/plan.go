package repo

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/drill"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/order"
	"github.com/refloat-dev/refloat/manifests/order/text"
	"github.com/refloat-dev/refloat/manifests/source"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/providers/capi/template"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/engine"
)

// repositoryFlags say what lint, plan and render read.
type repositoryFlags struct {
	git   string
	ref   string
	paths []string
	file  string
	// secrets are the values of --bootstrap-secret.
	secrets []string
	state   stateFlags

	// plan is nil with --git.
	plan *v1beta1.RecoveryPlan
	// spec is that of the plan, or what --git and --path stand for.
	spec v1beta1.RecoveryPlanSpec
}

func (o *repositoryFlags) addRepository(flags *pflag.FlagSet) {
	flags.StringVar(&o.git, "git", "", "repository: a directory, or an https, ssh or file URL")
	flags.StringVar(&o.ref, "ref", "", "branch, tag or full commit (default: the default branch)")
	flags.StringArrayVar(&o.paths, "path", nil, "entry point of one cluster, relative to DIR or --git (repeatable)")
	flags.BoolVar(&o.state.remoteBases, "allow-remote-bases", false, "allow remote kustomize bases")
	flags.StringArrayVar(&o.secrets, "bootstrap-secret", nil, "Secret created outside Git, as NAMESPACE/NAME (repeatable)")
	o.state.addFlags(flags)
	o.state.addOffline(flags)
}

// checkSource requires at most one of an argument, -f and --git.
func (o *repositoryFlags) checkSource(args []string) error {
	switch {
	case len(args) > 1:
		return cli.UsageError("give at most one argument. For several paths of one cluster, use --path")
	case len(args) > 0 && o.git+o.file != "", o.git != "" && o.file != "":
		return cli.UsageError("give only one of these: an argument, -f FILE, or --git")
	case o.git != "" && len(o.paths) == 0:
		return cli.UsageError("--path is required with --git. To let Refloat find the clusters, give the directory as an argument")
	case o.git == "" && o.ref != "":
		return cli.UsageError("--ref requires --git")
	}
	return cmp.Or(cli.NotFile(args), o.checkSecrets())
}

func (o *repositoryFlags) checkSecrets() error {
	for _, s := range o.secrets {
		if namespace, name, ok := strings.Cut(s, "/"); !ok || namespace == "" || name == "" || strings.Contains(name, "/") {
			return cli.UsageError("--bootstrap-secret %q: write it as NAMESPACE/NAME", s)
		}
	}
	return nil
}

type planOptions struct {
	repositoryFlags
	drill bool
	// unapplied is true for render.
	unapplied bool
	// lenient is true for render --images, which lists as much as it can render.
	lenient bool
	output  cli.Format
}

// NewPlanCommand returns refloat plan.
func NewPlanCommand(env cli.Env) *cobra.Command {
	o := &planOptions{}
	cmd := &cobra.Command{
		Use:   "plan [DIR | PLAN] | -f FILE | --git URL_OR_DIR --path PATH",
		Short: "Preview the apply order",
		Long: `Preview the order in which Refloat applies a repository: the kinds in each wave, and with -v each
object with what it waits for, and why. Nothing is changed.

` + readsDirectory,
		Args: o.checkArgs,
		RunE: func(cmd *cobra.Command, args []string) error {
			if o.inDirectory(env, args) {
				return o.eachCluster(cmd, env, args, o.output.Structured(), func(name string, rendered *preview) error {
					return o.showFound(env, name, rendered)
				})
			}
			rendered, err := o.read(cmd.Context(), env, args)
			if err != nil {
				return err
			}
			return o.show(env, rendered)
		},
	}
	flags := cmd.Flags()
	flags.BoolVar(&o.drill, "drill", false, "show what a drill changes in the manifests, and why")
	o.addFlags(flags)
	return cmd
}

// addFlags adds the flags that plan and render share.
func (o *planOptions) addFlags(flags *pflag.FlagSet) {
	o.addRepository(flags)
	flags.StringVarP(&o.file, "filename", "f", "", "file with a RecoveryPlan to read source and paths from")
	flags.StringVar(&o.state.version, "kubernetes-version", "",
		"Kubernetes version for charts, such as 1.36 or v1.36.3; a run uses that of its cluster")
	o.output.AddFlag(flags)
}

func (o *planOptions) checkArgs(_ *cobra.Command, args []string) error { return o.checkSource(args) }

// read fetches and renders the repository of a plan or of --git.
func (o *planOptions) read(ctx context.Context, env cli.Env, args []string) (rendered *preview, err error) {
	if o.file != "" {
		o.plan, err = cli.ReadPlanFile(o.file)
	} else if len(args) > 0 {
		_, o.plan, err = env.Plan(ctx, args[0])
	}
	if err != nil {
		return nil, err
	}
	snapshot, paths, err := o.open(ctx)
	if err != nil {
		return nil, err
	}
	return o.render(ctx, env, snapshot, paths)
}

// open fetches the repository.
func (o *repositoryFlags) open(ctx context.Context) (*git.Snapshot, []string, error) {
	plan := o.plan
	if plan == nil {
		o.spec = specFor(o.git, o.paths)
		snapshot, err := openRepository(ctx, o.git, o.ref)
		return snapshot, o.paths, err
	}
	if len(o.paths) > 0 {
		return nil, nil, cli.UsageError("--path cannot be combined with a plan, which has its paths in spec.state")
	}
	o.spec = plan.Spec
	src := plan.Spec.Source
	if src.AwaitsPromotion() {
		return nil, nil, cli.UsageError("plan %s has no promoted commit. Promote one: refloat cluster promote %[1]s", plan.Name)
	}
	if secret := secretOf(src); secret != "" && o.file == "" {
		return nil, nil, cli.UsageError("plan %s needs Secret %s to read its repository, and the Secret stays in the cluster. "+
			"Clone the repository and use --git DIR", plan.Name, secret)
	}
	snapshot, err := git.Fetch(ctx, engine.SourceOptions(src, engine.Access{}))
	if errors.As(err, new(*git.RefNotFoundError)) {
		err = fmt.Errorf("wrong spec.source.ref: %w", err)
	}
	if err == nil && src.Verify != nil {
		snapshot.Warnings = append(snapshot.Warnings,
			fmt.Sprintf("signatures are not checked, because the keys are in Secret %s of the cluster", src.Verify.SecretRef.Name))
	}
	return snapshot, o.asked().StatePaths, unread(err, src.URL)
}

// withField names the field of the plan that an error of the rendering is about, if there is a plan.
func (o *repositoryFlags) withField(err error) error {
	if o.plan == nil {
		return err
	}
	return engine.WithStateField(err, o.asked().StatePaths)
}

// asked returns what a run takes from the plan alone.
func (o *repositoryFlags) asked() engine.RenderRequest {
	return engine.RequestFor(o.spec, "", "", "", engine.Access{})
}

// secretOf returns the name of the first Secret that a source needs; empty if it needs none.
func secretOf(src v1beta1.GitSource) string {
	if src.SecretRef != nil {
		return src.SecretRef.Name
	}
	for _, m := range src.Mirrors {
		if m.SecretRef != nil {
			return m.SecretRef.Name
		}
	}
	return ""
}

// openRepository opens a directory, or fetches a branch, tag or commit of a URL.
func openRepository(ctx context.Context, address, ref string) (*git.Snapshot, error) {
	info, err := os.Stat(address)
	switch {
	case err == nil && info.IsDir() && ref == "":
		snapshot, err := git.Directory(address)
		return snapshot, cli.BadInput(err)
	case err == nil && info.IsDir():
		abs, err := filepath.Abs(address)
		if err != nil {
			return nil, err
		}
		address = "file://" + abs
	case errors.Is(err, fs.ErrNotExist) && !strings.Contains(address, ":"):
		return nil, cli.UsageError("--git: %q is neither a directory nor a URL", address)
	}
	options := git.Options{URL: address}
	if source.FullCommit.MatchString(ref) {
		options.Commit = ref
		snapshot, err := git.Fetch(ctx, options)
		return snapshot, unread(err, address)
	}
	options.Branch = ref
	snapshot, err := git.Fetch(ctx, options)
	if err != nil && ref != "" {
		options.Branch, options.Tag = "", ref
		if tagged, tagErr := git.Fetch(ctx, options); tagErr == nil {
			return tagged, nil
		}
		err = noSuchRef(err, ref, info)
	}
	return snapshot, unread(err, address)
}

// unread returns what to do about a repository that needs credentials. They are in Secrets of the
// management cluster, or in the Git configuration of this machine.
func unread(err error, address string) error {
	at, ok := errors.AsType[*manifests.UnreachableError](err)
	if !ok || at.Why != manifests.Denied && at.Why != manifests.UnknownHost {
		return cli.BadInput(err)
	}
	if u, err := url.Parse(address); err == nil && u.User != nil && u.Scheme != "ssh" {
		return cli.BadInput(at) // the credentials in the URL are wrong
	}
	return cli.UsageError("repository %s needs credentials. Clone it and use --git DIR", at.URL)
}

// noSuchRef returns an error that lists what --ref accepts, if the reference does not exist.
func noSuchRef(err error, ref string, dir fs.FileInfo) error {
	if absent, ok := errors.AsType[*manifests.UnreachableError](err); ok && absent.Why == manifests.Absent && dir != nil {
		return fmt.Errorf("--ref %s: %s is not a Git repository. Leave out --ref", ref, dir.Name())
	}
	missing, ok := errors.AsType[*git.RefNotFoundError](err)
	if !ok {
		return err
	}
	near := ""
	if len(missing.Near) > 0 {
		near = "; did you mean " + strings.Join(missing.Near, ", ") + "?"
	}
	return fmt.Errorf("--ref %s: not found in repository %s. Use a branch, a tag or a full commit hash%s", ref, missing.URL, near)
}

// showFound prints the order for a cluster of a directory. Lint has judged the problems of the order.
func (o *planOptions) showFound(env cli.Env, name string, rendered *preview) error {
	graph, _ := order.Inspect(rendered.Objects, order.Options{Units: rendered.Units, KnownKind: order.Kinds(rendered.options.KnownKinds)})
	if graph == nil {
		return nil
	}
	return o.print(env, name, rendered, graph.View())
}

// show prints the order of a run.
func (o *planOptions) show(env cli.Env, rendered *preview) error {
	options, cluster := rendered.options, rendered.cluster
	var namespaces []string
	for _, id := range o.existing(options) {
		namespaces = append(namespaces, id.Namespace)
	}
	ordering := engine.Options{}.OrderOptions(namespaces, options.KnownKinds, rendered.Units)
	ordering.Release = cmp.Or(o.state.version, template.KubernetesVersion(cluster))
	graph, err := order.Build(rendered.Objects, ordering)
	if err == nil {
		err = graph.Stuck(o.existing(options))
	}
	if err != nil {
		return cli.BadInput(rendered.Private.ScrubError(withSkipped(err, rendered.Result, o.state.offline)))
	}
	from := rendered.ref
	if rendered.commit != "" {
		from = fmt.Sprintf("%s at commit %.12s", from, rendered.commit)
	}
	return o.print(env, from, rendered, graph.View())
}

// print prints an order. Variables can put private values into any name.
func (o *planOptions) print(env cli.Env, from string, rendered *preview, view order.View) error {
	var b strings.Builder
	var err error
	if o.output.Structured() {
		err = o.output.Write(&b, planView{
			Commit:  rendered.commit,
			Digest:  rendered.Digest,
			Follows: rendered.Follows,
			Cluster: clusterView(rendered.cluster),
			Drill:   rendered.changes,
			View:    view,
		})
	} else {
		cli.Line(&b, "%sread from %s%s", o.drillText(rendered.changes), from, addedBy(rendered.changes))
		b.WriteString(env.Ownership(o.plan))
		write := text.Brief
		if env.Verbose() {
			fmt.Fprintf(&b, "%s\n%s", followsText(rendered.Follows), clusterText(rendered.cluster))
			write = text.Write
		}
		err = write(&b, view)
	}
	if err != nil {
		return err
	}
	_, err = io.WriteString(env.Out, rendered.Private.Scrub(b.String()))
	return err
}

// withSkipped adds to an error about missing CRDs that the skipped charts may have them.
func withSkipped(err error, rendered *gitops.Result, offline bool) error {
	problems, _ := errors.AsType[manifests.Problems](err)
	if !problems.Has(manifests.MissingDefinition) || !rendered.Skipped.Has(manifests.NotChecked) {
		return err
	}
	hint := "The skipped charts and sources probably have the missing CRDs."
	if offline {
		hint += " Run without --offline to fetch them."
	}
	return fmt.Errorf("%w\n%s", err, hint)
}

// existing returns the bootstrap Secrets of the flags and of the plan.
func (o *planOptions) existing(options gitops.Options) []manifests.ID {
	return slices.Concat(gitops.IDs(options.BootstrapSecrets), o.plannedSecrets(), recovery.KeptSecrets(o.spec))
}

// plannedSecrets returns the bootstrap Secrets of --bootstrap-secret and of the plan.
func (o *repositoryFlags) plannedSecrets() (ids []manifests.ID) {
	for _, s := range o.secrets {
		namespace, name, _ := strings.Cut(s, "/")
		ids = append(ids, manifests.ID{Kind: "Secret", Namespace: namespace, Name: name})
	}
	for _, s := range o.spec.BootstrapSecrets {
		ids = append(ids, manifests.ID{Kind: "Secret", Namespace: s.Namespace, Name: s.SecretRef.Name})
	}
	return ids
}

func followsText(releases []string) string {
	if len(releases) == 0 {
		return ""
	}
	return "rendered like " + strings.Join(releases, ", and like ") + "\n"
}

// planView is the JSON and YAML output of plan.
type planView struct {
	Commit string `json:"commit,omitempty"`
	Digest string `json:"digest"`
	// Follows names the releases of Flux, Argo CD and Helm that Refloat rendered like.
	Follows []string `json:"follows,omitempty"`
	// Cluster lists the objects of the cluster path, with a plan.
	Cluster []clusterObject `json:"cluster,omitempty"`
	// Drill lists the changes by the drill profile, with --drill.
	Drill []drill.Change `json:"drill,omitempty"`
	order.View
}

// warnExpanded prints the warnings of a rendering, and the charts that were skipped and may contain missing definitions.
func warnExpanded(env cli.Env, rendered *gitops.Result) {
	env.Warn(manifests.Lines(rendered.Warnings))
	for _, s := range rendered.Skipped {
		env.Say("skipped: %s", s.Error())
	}
}
