package images

import (
	"cmp"
	"errors"
	"regexp"
	"slices"
	"strings"

	ocispec "github.com/opencontainers/image-spec/specs-go/v1"

	"github.com/refloat-dev/refloat/internal/nested"
)

// Platform is the operating system and the architecture of a node. The zero value stands for any.
type Platform struct{ OS, Architecture, Variant string }

var platformForm = regexp.MustCompile(`^([a-z0-9]{1,16})/([a-z0-9_]{1,16})(?:/(v[0-9.]{1,8}))?$`)

// ParsePlatform parses OS/ARCH, OS/ARCH/VARIANT or "any".
func ParsePlatform(text string) (Platform, error) {
	m := platformForm.FindStringSubmatch(text)
	switch {
	case text == "any":
		return Platform{}, nil
	case m == nil:
		return Platform{}, errors.New("use OS/ARCH, such as linux/arm64, or any")
	}
	return platformOf(ocispec.Platform{OS: m[1], Architecture: m[2], Variant: m[3]}), nil
}

// String returns the form that ParsePlatform parses.
func (p Platform) String() string {
	if p == (Platform{}) {
		return "any"
	}
	return strings.TrimSuffix(p.OS+"/"+p.Architecture+"/"+p.Variant, "/")
}

var architectures = map[string]string{"x86_64": "amd64", "x86-64": "amd64", "aarch64": "arm64"}

func platformOf(p ocispec.Platform) Platform {
	return Platform{OS: p.OS, Architecture: cmp.Or(architectures[p.Architecture], p.Architecture), Variant: p.Variant}
}

// runs reports whether a node can run an image that was built for a platform. An image without an
// architecture runs everywhere, and a node also runs older variants.
func (p Platform) runs(image Platform) bool {
	if image.Architecture == "" {
		return true
	}
	sameVariant := p.Variant == "" || image.Variant <= p.Variant
	return p.OS == cmp.Or(image.OS, "linux") && p.Architecture == image.Architecture && sameVariant
}

// forPod returns the platform of the nodes that a pod selects; p if it can run there.
func (p Platform) forPod(pod map[string]any) Platform {
	if p == (Platform{}) {
		return p
	}
	p.OS = selected(pod, "kubernetes.io/os", cmp.Or(nested.String(pod, "os", "name"), p.OS))
	if arch := selected(pod, "kubernetes.io/arch", p.Architecture); arch != p.Architecture {
		p.Architecture, p.Variant = arch, ""
	}
	return p
}

// selected returns a value of a node's label that a pod accepts: usual, if possible.
func selected(pod map[string]any, label, usual string) string {
	if value := cmp.Or(nested.String(pod, "nodeSelector", label), nested.String(pod, "nodeSelector", "beta."+label)); value != "" {
		return value
	}
	other := ""
	for _, term := range nested.Maps(pod, "affinity", "nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution", "nodeSelectorTerms") {
		var accepted []any
		for _, e := range nested.Maps(term, "matchExpressions") {
			if strings.TrimPrefix(nested.String(e, "key"), "beta.") == label && nested.String(e, "operator") == "In" {
				accepted, _ = e["values"].([]any)
			}
		}
		if len(accepted) == 0 || slices.Contains(accepted, any(usual)) {
			return usual
		}
		if other == "" {
			other, _ = accepted[0].(string)
		}
	}
	return cmp.Or(other, usual)
}
