package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/refloat-dev/refloat/internal/imagemirror"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/decay/images"
	"github.com/refloat-dev/refloat/manifests/decay/retired"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/lint"
	"github.com/refloat-dev/refloat/providers/local/assets"
)

func newImagesCommand(t terminal, a *access) *cobra.Command {
	o := &planOptions{unapplied: true, lenient: true}
	check := images.Options{Platform: images.Platform{OS: "linux", Architecture: "amd64"}, LocalMirrors: true}
	var gone retiredFlag
	cmd := &cobra.Command{
		Use:   "images PLAN | -f FILE | --git URL_OR_DIR --path PATH",
		Short: "List the images of a repository, and check that they can be pulled",
		Long: `List the container images that a run needs, with their digests and users, and ask the registries
whether a node could pull them. Refloat uses the pull Secrets in the manifests and in
--bootstrap-file. It downloads no layers and changes nothing.

Exit codes: 0 all images can be pulled; 1 some cannot; 2 wrong usage, or the repository cannot be
read; 3 no image failed, but some images, charts or sources could not be checked.`,
		Example: `  refloat images --git . --path clusters/prod --platform linux/arm64
  refloat images -f plan.yaml --bootstrap-file secrets.yaml --image-mirror docker.io=mirror.example.com`,
		Args: func(_ *cobra.Command, args []string) error { return o.checkArgs(args) },
		RunE: func(cmd *cobra.Command, args []string) error {
			snapshot, paths, err := o.open(cmd.Context(), a, args)
			if err != nil {
				return err
			}
			rendered, err := o.render(cmd.Context(), t, snapshot, paths)
			if err != nil {
				return err
			}
			check.Offline = o.state.offline || assets.Offline()
			view, err := checkImages(cmd.Context(), t, rendered, check, gone.table)
			if err != nil {
				return err
			}
			view.Commit = snapshot.Commit
			return cmp.Or(view.write(t.Out, o.output), view.exit())
		},
	}
	flags := cmd.Flags()
	o.addFlags(flags)
	gone.add(flags)
	flags.Lookup("offline").Usage = "ask only the mirrors of --image-mirror; skip charts and sources that need the network"
	flags.Func("platform", "`OS/ARCH` of the nodes for pods that do not select one, or any (default linux/amd64)", func(value string) (err error) {
		check.Platform, err = images.ParsePlatform(value)
		return err
	})
	flags.Func("image-mirror", "ask a mirror instead of a registry, as `REGISTRY=URL`; * means all registries (repeatable)", func(value string) error {
		mirror, err := imagemirror.Parse(value)
		check.Mirrors = append(check.Mirrors, mirror)
		return err
	})
	return cmd
}

// lenient skips the sources that cannot be read. Without a bootstrap file there are no keys, so
// it also leaves encrypted objects closed, as lint does. secrets are all bootstrap Secrets.
func lenient(o gitops.Options, secrets []manifests.ID) gitops.Options {
	o.Partial = true
	if len(o.BootstrapSecrets) > 0 {
		return o
	}
	o.Decrypt, o.Decryption, o.Everything = lint.Closed{}, closed{}, true
	for _, id := range secrets {
		o.BootstrapSecrets = append(o.BootstrapSecrets, gitops.BootstrapSecret{Kind: id.Kind, Namespace: id.Namespace, Name: id.Name})
	}
	return o
}

// imagesView is the output of images.
type imagesView struct {
	Commit string `json:"commit,omitempty"`
	// Unread is the number of charts and sources whose images are missing from the list.
	Unread int            `json:"unread"`
	Images []images.Image `json:"images"`
}

// checkImages checks the images and masks private values, which variables can put into any name.
func checkImages(ctx context.Context, t terminal, rendered *preview, o images.Options, table *retired.Table) (imagesView, error) {
	bootstrap := rendered.options.BootstrapSecrets
	in := images.Input{Objects: rendered.Objects, Units: rendered.Units, Unseen: unseen(bootstrap), Secrets: map[manifests.ID]map[string][]byte{}}
	for i, id := range idsOf(bootstrap) {
		in.Secrets[id] = bootstrap[i].Data
	}
	for _, fault := range rendered.Faults {
		say(t.Err, "skipped: %v", rendered.Private.ScrubError(fault))
	}
	unread := slices.DeleteFunc(slices.Clone(rendered.Skipped), func(s gitops.Skipped) bool { return s.Meant })
	found, err := images.Check(ctx, in, o)
	images.Explain(found, cmp.Or(table, retired.Builtin()))
	for i := range found {
		image := &found[i]
		texts := []*string{&image.Name, &image.Platform, &image.Reason, &image.Retired}
		for j := range image.UsedBy {
			u := &image.UsedBy[j]
			texts = append(texts, &u.In, &u.Object.Name, &u.Object.Namespace)
		}
		for _, s := range texts {
			*s = rendered.Private.Scrub(*s)
		}
	}
	return imagesView{Unread: len(unread) + len(rendered.Faults), Images: found}, err
}

func (v imagesView) count(has func(images.Status) bool) (n int) {
	for _, image := range v.Images {
		if has(image.Status) {
			n++
		}
	}
	return n
}

func (v imagesView) exit() error {
	switch {
	case v.count(images.Status.Failed) > 0:
		return &exitError{code: exitFailed}
	case v.count(images.Status.Unknown) > 0 || v.Unread > 0:
		return &exitError{code: exitIncomplete}
	}
	return nil
}

func (v imagesView) write(w io.Writer, format outputFormat) error {
	if format.structured() {
		return format.write(w, v)
	}
	var b strings.Builder
	line := func(label, value string) {
		if value != "" {
			quoted := strconv.Quote(value) // text of a repository must not control the terminal
			fmt.Fprintf(&b, "%-15s %s\n", label, quoted[1:len(quoted)-1])
		}
	}
	for _, image := range v.Images {
		line(string(image.Status), fmt.Sprintf("%s (%s)", image.Name, image.Platform))
		line("  reason", image.Reason)
		line("  retired", image.Retired)
		line("  digest", image.Digest)
		for _, u := range image.UsedBy {
			line("  used by", fmt.Sprintf("%s, %s (%s)", u.Object, u.In, u.Origin))
		}
		b.WriteString("\n")
	}
	fmt.Fprintf(&b, "%s: %d cannot be pulled, %d could not be checked", text.Count(len(v.Images), "image"), v.count(images.Status.Failed), v.count(images.Status.Unknown))
	if v.Unread > 0 {
		fmt.Fprintf(&b, ". The list lacks the images of %s that could not be read", text.Count(v.Unread, "source"))
	}
	_, err := fmt.Fprintln(w, b.String()+".")
	return err
}
