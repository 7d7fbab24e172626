package repo

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/images"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/providers/local/assets"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/try/linter"
)

// imageFlags are the flags of render --images.
type imageFlags struct {
	enabled  bool
	platform images.Platform
}

func (f *imageFlags) add(flags *pflag.FlagSet) {
	f.platform = images.Platform{OS: "linux", Architecture: "amd64"}
	flags.BoolVar(&f.enabled, "images", false, "list the images instead, and check that they can be pulled")
	const usage = "with --images, `OS/ARCH` of the nodes for pods that do not select one, or any (default linux/amd64)"
	flags.Func("platform", usage, func(value string) (err error) {
		f.platform, err = images.ParsePlatform(value)
		return err
	})
}

// show checks and prints the images of a rendered commit.
func (f *imageFlags) show(ctx context.Context, env cli.Env, o *planOptions, rendered *preview) error {
	query := images.Query{Offline: o.state.offline || assets.Offline(), Mirror: engine.ImageMirrors(rendered.options.Sources.Mirrors)}
	if f.platform != (images.Platform{}) {
		query.Nodes = func() []images.Platform { return []images.Platform{f.platform} }
	}
	view := checkImages(ctx, env, rendered, query)
	if err := ctx.Err(); err != nil {
		return err
	}
	view.Commit = rendered.commit
	exit := cli.Verdict(view.count(images.Status.Failed) > 0, view.count(unchecked) > 0 || view.Unread > 0)
	return cmp.Or(o.output.Print(env.Out, view), exit)
}

// unchecked reports whether the command cannot tell if an image can be pulled.
func unchecked(s images.Status) bool { return s.Unknown() || s == images.Offline }

// lenient skips the sources that cannot be read. Without a bootstrap file there are no keys, so
// it also leaves encrypted objects closed, as lint does. secrets are those of the plan.
func lenient(o gitops.Options, secrets []manifests.ID) gitops.Options {
	if len(o.BootstrapSecrets) == 0 {
		return withoutKeys(o, secrets)
	}
	o.Mode = gitops.Partial
	return o
}

// imagesView is the output of render --images.
type imagesView struct {
	Commit string `json:"commit,omitempty"`
	// Unread is the number of charts and sources whose images are missing from the list.
	Unread int            `json:"unread"`
	Images []images.Image `json:"images"`
}

// checkImages checks the images and masks private values, which variables can put into any name.
func checkImages(ctx context.Context, env cli.Env, rendered *preview, query images.Query) imagesView {
	bootstrap := rendered.options.BootstrapSecrets
	in := images.Input{Objects: rendered.Objects, Units: rendered.Units, OpaqueSecrets: linter.OpaqueSecrets(bootstrap)}
	in.Secrets = map[manifests.ID]map[string][]byte{}
	for i, id := range gitops.IDs(bootstrap) {
		in.Secrets[id] = bootstrap[i].Data
	}
	for _, fault := range rendered.Faults {
		env.Say("skipped: %s", fault.Error())
	}
	unread := slices.DeleteFunc(slices.Clone(rendered.Skipped), func(p manifests.Problem) bool { return !p.Unchecked() })
	found := images.NewRegistries(time.Now).Check(ctx, in, query)
	images.Explain(found)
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
	return imagesView{Unread: len(unread) + len(rendered.Faults), Images: found}
}

func (v imagesView) count(has func(images.Status) bool) (n int) {
	for _, image := range v.Images {
		if has(image.Status) {
			n++
		}
	}
	return n
}

// WriteText writes the output for people.
func (v imagesView) WriteText(w io.Writer) error {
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
	fmt.Fprintf(&b, "%s: %d cannot be pulled, %d could not be checked",
		text.Count(len(v.Images), "image"), v.count(images.Status.Failed), v.count(unchecked))
	if v.Unread > 0 {
		fmt.Fprintf(&b, ". The list lacks the images of %s that could not be read", text.Count(v.Unread, "source"))
	}
	_, err := fmt.Fprintln(w, b.String()+".")
	return err
}
