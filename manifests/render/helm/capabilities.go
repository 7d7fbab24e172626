package helm

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"helm.sh/helm/v4/pkg/chart/common"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	objectindex "github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	"github.com/refloat-dev/refloat/manifests/source/chart"
)

// DefaultKubeVersion is used if a request sets no version. It is that of the sandbox.
const DefaultKubeVersion = "v" + builtin.Release + ".3"

// capabilities returns what templates see of the cluster: the stable built-in versions, and those that
// the caller adds. Helm's default is only used with Command, because it lists versions that clusters
// no longer serve.
func (j *job) capabilities() (*common.Capabilities, error) {
	text := cmp.Or(j.KubeVersion, DefaultKubeVersion)
	version, err := common.ParseKubeVersion(text)
	if err != nil {
		return nil, chart.Invalidf("%q is not a Kubernetes version", printable(text))
	}
	caps := common.DefaultCapabilities.Copy()
	caps.KubeVersion = *version
	versions := append(builtinVersions(text), j.APIVersions...)
	if j.OnlyAPIVersions {
		versions = slices.Clone(j.APIVersions)
	}
	if j.Command {
		versions = append(versions, caps.APIVersions...)
	}
	caps.APIVersions = versions
	return caps, nil
}

// stable matches versions that every cluster serves. Others must be enabled.
var stable = regexp.MustCompile(`^v\d+$`)

// builtinVersions lists the built-in API versions of a release.
func builtinVersions(release string) []string {
	var all []string
	for _, gk := range builtin.Kinds() {
		for _, version := range builtin.Lookup(gk).Versions(release) {
			if stable.MatchString(version) {
				all = appendVersions(all, gk, version)
			}
		}
	}
	return all
}

func appendVersions(all []string, gk schema.GroupKind, version string) []string {
	gv := schema.GroupVersion{Group: gk.Group, Version: version}.String()
	return append(all, gv, gv+"/"+gk.Kind)
}

// APIVersionsOf lists the API versions that the CustomResourceDefinitions among the objects define.
// With them, a chart renders the same on a new cluster as on one where everything is installed.
func APIVersionsOf(objects []manifests.Object) []string {
	var all []string
	for _, o := range objects {
		if o.GroupKind() != objectindex.CRD {
			continue
		}
		crd := manifests.ReadCRD(o.Object)
		for _, version := range crd.Served {
			all = appendVersions(all, crd.Kind, version)
		}
	}
	return text.Distinct(all)
}

// groupVersion matches an API version in a template, for example "monitoring.coreos.com/v1".
var groupVersion = regexp.MustCompile(`([a-z0-9-]+(?:\.[a-z0-9-]+)+)/(v\d+(?:(?:alpha|beta)\d+)?)\b`)

// WithKnown adds the kinds that the cluster has from elsewhere to the versions that the repository
// installs. Their version is unknown, so it uses the version that the templates mention for the
// group. If the templates mention several, they choose between them, so WithKnown adds none.
func WithKnown(c *chart.Chart, installed []string, known map[schema.GroupKind]bool) []string {
	all := slices.Clone(installed)
	if len(known) == 0 || !c.Mentions("APIVersions") {
		return all
	}
	kinds := map[string][]schema.GroupKind{}
	for gk := range known {
		defined := func(version string) bool {
			return strings.HasPrefix(version, gk.Group+"/") && strings.HasSuffix(version, "/"+gk.Kind)
		}
		if !slices.ContainsFunc(installed, defined) {
			kinds[gk.Group] = append(kinds[gk.Group], gk)
		}
	}
	for group, versions := range versionsNamed(c) {
		if versions = text.Distinct(versions); len(versions) == 1 {
			for _, gk := range kinds[group] {
				all = appendVersions(all, gk, versions[0])
			}
		}
	}
	return text.Distinct(all)
}

// versionsNamed returns the API versions that the chart's templates mention, by group.
func versionsNamed(c *chart.Chart) map[string][]string {
	found := map[string][]string{}
	for _, f := range c.Files {
		if !f.IsTemplate() {
			continue
		}
		for _, named := range groupVersion.FindAllSubmatch(f.Data, -1) {
			group := string(named[1])
			found[group] = append(found[group], string(named[2]))
		}
	}
	return found
}
