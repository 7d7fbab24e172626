package engine

import (
	"strings"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/images"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/source"
	"github.com/refloat-dev/refloat/manifests/source/chart"
)

// Images returns the input for a check of the images.
func (r *Rendered) Images(secrets []gitops.BootstrapSecret) images.Input {
	in := images.Input{Objects: r.State, Units: r.Units, Secrets: map[manifests.ID]map[string][]byte{}}
	for i, id := range gitops.IDs(secrets) {
		in.Secrets[id] = secrets[i].Data
	}
	return in
}

// Checked returns a copy for which Lint only warns of an image in the table of retired sources, if its
// registry answered or the plan accepts missing images. The caller reports the answers.
func (r *Rendered) Checked(all []images.Image, policy v1beta1.ImagePolicy) *Rendered {
	out := new(*r)
	out.served = map[string]bool{}
	for _, image := range all {
		answered := image.Status == images.Available || image.Status == images.NotFound || image.Status == images.WrongPlatform
		if answered || policy == v1beta1.ImagesWarn {
			out.served[image.Name] = true
		}
	}
	return out
}

// Scrub masks the values in a message that a reader of the repository cannot see. Variables can put
// them into any name.
func (r *Rendered) Scrub(message string) string {
	if r.expanded == nil {
		return message
	}
	return r.expanded.Private.Scrub(message)
}

// ImageMirrors returns the lookup of image repositories in the OCI mirrors of a plan. It ignores a
// mirror that is not valid.
func ImageMirrors(mirrors source.Mirrors) func(repository string) (images.Copy, bool) {
	return func(repository string) (images.Copy, bool) {
		ref, err := mirrors.Redirect(chart.Ref{Repository: "oci://" + repository})
		a := ref.Auth
		return images.Copy{
			Repository: strings.TrimPrefix(ref.Repository, "oci://"), PlainHTTP: ref.PlainHTTP,
			Username: a.Username, Password: a.Password, Token: a.BearerToken, CA: a.CABundle, Certificate: a.ClientCert, Key: a.ClientKey,
		}, err == nil && ref.Original != ""
	}
}
