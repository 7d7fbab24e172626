package lint

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/check/images"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/render/envsubst"
)

// registryHost returns the registry host of an image. It is empty for the default registry.
func registryHost(image string) string {
	first, _, ok := strings.Cut(image, "/")
	if !ok || !strings.ContainsAny(first, ".:") && first != "localhost" {
		return ""
	}
	host, _, _ := strings.Cut(first, ":")
	return strings.ToLower(host)
}

// registries finds images from a registry that the repository itself deploys. A new cluster
// cannot pull them before the registry runs.
func registries(c *checker) {
	for _, w := range c.workloads {
		for _, x := range containers(w) {
			image := nested.String(x.raw, "image")
			id, certain := c.Hosts.Serving(registryHost(image))
			by := c.Get(id)
			if by == nil {
				continue
			}
			f := finding{rule: "image-from-own-registry", subject: image}
			if !certain {
				f.severity = Warning
			}
			f.message = fmt.Sprintf("%s runs image %s, whose registry is served through %s of the same repository", x.name, image, by.Where())
			c.report(w.Item, f)
		}
	}
	ownSources(c)
}

// ownSources does the same for Git repositories, charts and backups.
func ownSources(c *checker) {
	all := groups{}
	for _, it := range c.Items {
		check := func(role string, paths ...kinds.Path) {
			for _, path := range paths {
				for _, address := range path.Strings(it.Raw) {
					host := index.HostOf(address)
					if id, certain := c.Hosts.Serving(host); certain {
						all.add(it, finding{rule: "source-in-own-cluster", subject: host, scope: allUnits,
							message: fmt.Sprintf("the host %s, %s of {}, is served through %s of the same repository", host, role, c.Get(id).Where())})
					}
				}
			}
		}
		check("the source", it.Facts().Repository, "spec.source.repoURL", "spec.sources.repoURL")
		check("which has the backups", it.Facts().BackupServers...)
	}
	all.report(c)
}

// preloadedImages finds images that the kubelet never pulls.
func preloadedImages(c *checker) {
	for _, u := range c.imageUses {
		if it := c.Get(u.Object); it != nil && u.Preloaded() && whyNotNeeded(it) == "" {
			c.report(it, finding{rule: "image-never-pulled", subject: "image " + u.Image, gap: mayNotStart,
				message: fmt.Sprintf("image %s of %s has the pull policy Never", u.Image, u.In)})
		}
	}
}

// imageNames finds images whose name the kubelet refuses.
func imageNames(c *checker) {
	for _, u := range c.imageUses {
		it, err := c.Get(u.Object), images.CheckName(u.Image)
		unknown := strings.HasPrefix(u.Image, render.Ciphertext) || envsubst.HasPlaceholder(u.Image)
		if it == nil || err == nil || u.Replaced != "" || unknown || u.Image == "" && c.patches[it.ID] {
			continue
		}
		// A finding would take {} for the names of its objects.
		quoted := strings.ReplaceAll(strconv.Quote(c.in.Private.Scrub(u.Image)), "{}", "{ }")
		if unreadComponent(c) {
			u.Caveat = cmp.Or(u.Caveat, "a remote component that was not read may replace it")
		}
		c.report(it, finding{
			rule:    "invalid-image",
			subject: u.In,
			message: fmt.Sprintf("image %s of %s %v", quoted, u.In, err),
			caveat:  cmp.Or(u.Caveat, images.Dispensable(it.Object)),
		})
	}
}
