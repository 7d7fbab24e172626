package lint

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds/retired"
)

const (
	sourceGone     = "source-gone"
	sourceEnding   = "source-ending"
	sourceOutdated = "source-outdated"
	operatorAPI    = "retired-operator-api"

	// notice is how long before an announced end lint warns.
	notice = 90 * 24 * time.Hour
)

// Sources is the input of the rules about sources that are gone.
type Sources struct {
	// Mirrors are the addresses that mirrors replace. oci://* stands for all registries.
	Mirrors []string
	// Served has the names of the images, and the addresses of the repositories, that were seen to be served. The table only warns
	// of such an image, and is silent about such an address.
	Served map[string]bool
	// Cluster has the Cluster API objects, which Refloat does not apply to the new cluster.
	Cluster []manifests.Object
}

// Remark is one line about the whole run.
type Remark struct {
	// Subject is the same for remarks with the same cause.
	Subject string `json:"subject"`
	Message string `json:"message"`
}

// withCluster returns the items, followed by those of Sources.Cluster.
func withCluster(c *checker) []*item {
	items := slices.Clone(c.Items)
	for _, o := range c.in.Sources.Cluster {
		items = append(items, index.NewItem(o))
	}
	return items
}

// retiredSources compares the images of pods and the addresses of repositories with the table.
func retiredSources(c *checker) {
	if c.in.Now.IsZero() {
		return
	}
	retiredImages(c)
	for _, it := range withCluster(c) {
		retiredAddresses(c, it)
	}
	if table := retired.Builtin(); table.Stale(c.in.Now) {
		c.remarks = append(c.remarks, Remark{"table", fmt.Sprintf("The table of retired sources is from %s, more than six months ago, "+
			"so its errors are only warnings. Upgrade Refloat.", table.Checked().Format(time.DateOnly))})
	}
}

func retiredImages(c *checker) {
	for _, u := range c.imageUses {
		it := c.Get(u.Object)
		if it == nil || u.Replaced != "" || u.Preloaded() {
			continue
		}
		row, found := retired.Builtin().Image(u.Image)
		repository, _ := retired.SplitImage(u.Image)
		if !found || mirroredAddress(c, "oci://"+repository) {
			continue
		}
		caveat := cmp.Or(u.Caveat, whyNotNeeded(it))
		if c.in.Sources.Served[u.Image] {
			caveat = "the registry still serves this image"
		}
		reportRetired(c, it, row, u.In, fmt.Sprintf("image %s in %s", u.Image, u.In), caveat)
	}
}

// runsJobsLater reports whether an object is a required CronJob that is not suspended. A run does not wait for it,
// but its Jobs fail on the new cluster.
func runsJobsLater(it *item) bool {
	optional := it.EffectiveRules().Optional
	return it.ID.Kind == "CronJob" && !optional && !nested.Bool(it.Spec, "suspend")
}

func retiredAddresses(c *checker, it *item) {
	if it.NeverWritten() {
		return
	}
	caveat := ""
	if nested.Bool(it.Spec, "suspend") {
		caveat = "it is suspended now"
	}
	check := func(field, address, chart string) {
		row, found := retired.Builtin().URL(address, chart)
		if found && !downloadFailed(c, address) && !mirroredAddress(c, address) && !c.in.Sources.Served[retired.Normalize(address)] {
			// The address can contain credentials, so only the row names it.
			reportRetired(c, it, row, field, "the address in "+field, caveat)
		}
	}
	if it.Is(index.Application) {
		sources := nested.Maps(it.Spec, "sources")
		if len(sources) == 0 { // otherwise Argo CD ignores spec.source
			sources = append(sources, nested.Map(it.Spec, "source"))
		}
		for i, source := range sources {
			check(fmt.Sprintf("repoURL of source %d", i+1), nested.String(source, "repoURL"), nested.String(source, "chart"))
		}
	}
	if facts := it.Facts(); facts.Repository != "" {
		object := it.Raw
		check(string(facts.Repository), nested.String(object, facts.Repository.Fields()...), nested.String(object, facts.Chart.Fields()...))
	}
}

// downloadFailed reports whether an address already has an error, which quotes the table.
func downloadFailed(c *checker, address string) bool {
	return slices.ContainsFunc(c.in.Faults, func(f manifests.Problem) bool {
		fetch, unfetched := errors.AsType[*manifests.FetchError](f.Err)
		return unfetched && !f.Unchecked() && retired.Normalize(fetch.URL) == retired.Normalize(address)
	})
}

// mirroredAddress reports whether a mirror replaces an address.
func mirroredAddress(c *checker, address string) bool {
	return slices.ContainsFunc(c.in.Sources.Mirrors, func(from string) bool {
		return retired.IsOCI(from) == retired.IsOCI(address) && retired.Covers(retired.Normalize(from), retired.Normalize(address))
	})
}

// reportRetired adds the finding for a row of the table. part is the place in the object, and what describes the
// download. caveat says why a new cluster may not need it.
func reportRetired(c *checker, it *item, row retired.Row, part, what, caveat string) {
	f := finding{subject: part + " " + row.Pattern, message: what + ": " + row.Summary(), fix: row.Advice()}
	switch row.Status {
	case retired.Gone:
		f.rule, f.caveat = sourceGone, cmp.Or(caveat, retired.Builtin().Doubt(row, c.in.Now))
	case retired.Partial:
		f.rule, f.severity = sourceGone, Warning
	case retired.Announced:
		f.rule = sourceEnding
		c.expires(it, Expiry{Rule: sourceEnding, Severity: Warning, Subject: "source " + row.Pattern, At: row.Date()})
		if row.Date().Sub(c.in.Now) > notice {
			return
		}
	case retired.Frozen, retired.Moved:
		f.rule = sourceOutdated
	default:
		return // only the registry can tell whether a login works
	}
	c.report(it, f)
}

// operatorAPIs finds API versions that an operator has dropped, or will drop. If the manifests have the CRD, the rule
// version-not-served decides. They never have it for the objects of Cluster API.
func operatorAPIs(c *checker) {
	if c.in.Now.IsZero() {
		return
	}
	all := groups{}
	for i, it := range withCluster(c) {
		_, defined := c.Definition(it.ID.GroupKind())
		if applied := i < len(c.Items); applied && defined {
			continue
		}
		if row, ok := retired.Builtin().API(it.GetAPIVersion(), it.ID.Kind); ok {
			all.add(it, finding{rule: operatorAPI, subject: row.Pattern, scope: allUnits, fix: row.Advice(),
				message: fmt.Sprintf("version %s of {} may not be served: %s", row.Pattern, row.Reason)})
		}
	}
	all.report(c)
}
