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
	hosts := servedHosts(c)
	for _, w := range c.workloads {
		for _, x := range containers(w) {
			image := nested.String(x.raw, "image")
			host := registryHost(image)
			if host == "" {
				continue
			}
			f := finding{rule: "image-from-own-registry", subject: image}
			by := hosts[host]
			if by == nil {
				_, parent, _ := strings.Cut(host, ".")
				if by = hosts["*."+parent]; by == nil || parent == "" {
					continue
				}
				f.severity = Warning
			}
			f.message = fmt.Sprintf("%s runs image %s, whose registry is served through %s (%s) of the same repository",
				x.name, image, by.ID, by.Origin)
			c.report(w.Item, f)
		}
	}
}

// servedHosts returns the host names that the repository serves, with the object that defines each.
func servedHosts(c *checker) map[string]*item {
	out := map[string]*item{}
	add := func(it *item, names ...string) {
		for _, n := range names {
			if n = strings.ToLower(strings.TrimSuffix(strings.TrimSpace(n), ".")); n != "" && n != "*" && out[n] == nil {
				out[n] = it
			}
		}
	}
	for _, it := range c.Items {
		add(it, it.Facts().Hosts.Strings(it.Raw)...)
	}
	for _, it := range c.OfKind(index.Service) {
		short := it.ID.Name + "." + it.ID.Namespace
		add(it, short, short+".svc", short+".svc.cluster.local")
		add(it, kinds.AnnotatedHosts(it.Annotations)...)
	}
	return out
}

// imageNames finds images whose name the kubelet refuses.
func imageNames(c *checker) {
	for _, u := range c.imageUses {
		it, err := c.Get(u.Object), images.CheckName(u.Image)
		if it == nil || err == nil || u.Replaced != "" || strings.HasPrefix(u.Image, render.Ciphertext) {
			continue
		}
		// A finding would take {} for the names of its objects.
		quoted := strings.ReplaceAll(strconv.Quote(c.in.Private.Scrub(u.Image)), "{}", "{ }")
		f := finding{rule: "invalid-image", subject: u.In, message: fmt.Sprintf("image %s of %s %v", quoted, u.In, err)}
		if caveat := cmp.Or(u.Caveat, images.Dispensable(it.Object)); caveat != "" {
			f.severity, f.message = Warning, f.message+"; "+caveat
		}
		c.report(it, f)
	}
}
