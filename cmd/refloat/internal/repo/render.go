package repo

import (
	"bytes"
	"cmp"
	"context"
	"io"
	"slices"

	"github.com/spf13/cobra"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/drill"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

// NewRenderCommand returns refloat render.
func NewRenderCommand(env cli.Env) *cobra.Command {
	o := &planOptions{unapplied: true}
	var showSecrets bool
	var images imageFlags
	cmd := &cobra.Command{
		Use:   "render [DIR | PLAN] | -f FILE | --git URL_OR_DIR --path PATH",
		Short: "Print the objects that a run would apply, or check their images",
		Long: `Print the objects that a run would apply to the workload cluster, as YAML documents or as one JSON
List. Refloat masks the values of Secrets, and decrypted values wherever it recognizes them.

` + readsDirectory + `

--images lists the container images with their digests and users, and asks the registries whether a
node could pull them. Refloat uses the pull Secrets in the manifests and in --bootstrap-file, and
downloads no layers. With --offline, it asks only mirrors, such as those of --mirror.

Exit codes: 0 done; 1 an image cannot be pulled, or DIR has errors; 2 wrong usage, or the repository cannot be read;
3 no image failed, but some images, charts or sources could not be checked.`,
		Args: func(cmd *cobra.Command, args []string) error {
			if cmd.Flags().Changed("platform") && !images.enabled {
				return cli.UsageError("--platform requires --images")
			}
			if showSecrets && images.enabled {
				return cli.UsageError("--show-secrets cannot be combined with --images")
			}
			return o.checkArgs(cmd, args)
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			o.lenient = images.enabled
			show := func(_ string, rendered *preview) error {
				if images.enabled {
					return images.show(cmd.Context(), env, o, rendered)
				}
				objects := slices.DeleteFunc(rendered.Objects, manifests.Object.NeverWritten)
				return writeManifests(env.Out, o.output, rendered.printable(objects, showSecrets))
			}
			if o.inDirectory(env, args) {
				return o.eachCluster(cmd, env, args, true, show)
			}
			rendered, err := o.read(cmd.Context(), env, args)
			if err != nil {
				return err
			}
			return show("", rendered)
		},
	}
	flags := cmd.Flags()
	o.addFlags(flags)
	flags.Lookup("output").Usage = "output format: yaml or json; with --images also text"
	images.add(flags)
	flags.BoolVar(&o.drill, "drill", false, "print the objects of a drill")
	flags.BoolVar(&showSecrets, "show-secrets", false, "do not mask values")
	return cmd
}

// preview is a repository as a run would render it.
type preview struct {
	*gitops.Result
	// ref and commit are empty for a working tree.
	ref, commit string
	options     gitops.Options
	cluster     []template.Source
	changes     []drill.Change
}

// render renders the manifests and prints the warnings.
func (o *planOptions) render(ctx context.Context, env cli.Env, snapshot *git.Snapshot, paths []string) (*preview, error) {
	options, err := o.state.options(o.spec)
	if err != nil {
		return nil, err
	}
	options.DetectOpenShift = o.plan == nil
	if o.lenient {
		options = lenient(options, o.plannedSecrets())
	}
	env.Warn(snapshot.Warnings) // print warnings before errors, because they can explain them
	cluster, err := o.cluster(ctx, env, snapshot, options)
	if err != nil {
		return nil, err
	}
	options.KubeVersion = cmp.Or(o.state.version, template.KubernetesVersion(cluster.Objects), options.KubeVersion)
	options.Unapplied = o.unapplied
	rendered, err := expand(ctx, env, snapshot, paths, options)
	if err != nil {
		return nil, o.withField(err)
	}
	if rendered.Detected != nil {
		options.KnownKinds = rendered.Detected
	}
	changes, err := o.drilled(env, rendered, cluster, options)
	if err != nil {
		return nil, err
	}
	warnExpanded(env, rendered)
	return &preview{
		Result: rendered, ref: snapshot.Ref, commit: snapshot.Commit, options: options, cluster: cluster.Objects, changes: changes,
	}, nil
}

// printable returns the content of objects.
func (p *preview) printable(objects []manifests.Object, showSecrets bool) []map[string]any {
	contents := make([]map[string]any, len(objects))
	for i, o := range objects {
		if contents[i] = o.Object; !showSecrets {
			contents[i] = p.Private.Mask(o.Object)
		}
	}
	return contents
}

func writeManifests(w io.Writer, format cli.Format, objects []map[string]any) error {
	if format == "json" {
		return format.Write(w, map[string]any{"apiVersion": "v1", "kind": "List", "items": objects})
	}
	var all bytes.Buffer
	for _, o := range objects {
		document, err := yaml.Marshal(o)
		if err != nil {
			return err
		}
		all.WriteString("---\n" + string(document))
	}
	_, err := all.WriteTo(w)
	return err
}
