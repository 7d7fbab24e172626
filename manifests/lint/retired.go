package lint

import (
	"cmp"
	"fmt"
	"io/fs"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/decay/retired"
)

const (
	sourceGone     = "source-gone"
	sourceEnding   = "source-ending"
	sourceOutdated = "source-outdated"
	sourceLogin    = "source-needs-login"
	operatorAPI    = "retired-operator-api"

	// notice is how long before an announced end lint warns.
	notice = 90 * 24 * time.Hour
	// recent is the age up to which an image may be newer than the reports in the table.
	recent = 90 * 24 * time.Hour
)

var sourceRules = []Rule{
	{sourceGone, Error, "An image, chart repository or URL is gone",
		"The running cluster has a copy from before. A new one must download it.",
		"Use its new address, or your own copy."},
	{sourceEnding, Warning, "The end of an image, chart repository or URL is announced",
		"The running cluster keeps its copy. After the end, a new one cannot download it.",
		"Use its new address, or your own copy."},
	{sourceOutdated, Note, "An image or chart repository is frozen or has moved",
		"A new cluster can probably download it today, but that can end without notice.",
		"Use its new address, or its successor."},
	{sourceLogin, Warning, "An image or package requires a login",
		"The running cluster has a copy or credentials from before. A new one may have neither.",
		"Add a pull Secret, or use another registry."},
	{operatorAPI, Warning, "Newer releases of an operator do not serve an apiVersion",
		"The CRD is not in the manifests, so a new cluster may get a newer release than the running one.",
		"Use the new apiVersion."},
}

// Sources is the input of the rules about sources that are gone.
type Sources struct {
	// Table is nil for the built-in table.
	Table *retired.Table
	// Today is the real date, by which the table ages if Input.Now is later. Zero means Input.Now.
	Today time.Time
	// Mirrors are the addresses that mirrors replace. oci://* stands for all registries.
	Mirrors []string
	// Served has the names of the images that a registry was seen to serve. The table only warns of them.
	Served map[string]bool
	// Addresses are the chart repositories that files name, rather than objects.
	Addresses []manifests.Address
	// Others are objects that Refloat does not apply to the new cluster: those of Cluster API, and the
	// Applications of ApplicationSets.
	Others []manifests.Object
	// Files is the repository. If it is nil, a finding has the first line of its object.
	Files fs.FS
}

// Remark is one line about the whole run.
type Remark struct {
	// Subject is the same for remarks with the same cause.
	Subject string `json:"subject"`
	Message string `json:"message"`
}

// need is something that a new cluster downloads.
type need struct {
	by *item
	// kind is retired.Image, retired.Package or retired.URL.
	kind retired.Kind
	// name is the image or the address, as it is written.
	name string
	// in is the part of the object, such as "container web".
	in string
	// charts are the charts or package suites that are taken from an address.
	charts []string
	// files are the values files that may have the name.
	files []string
	// command is the line of a script that has the address.
	command string
	// caveat says why a new cluster may not need it.
	caveat string
	// login is true if credentials are configured.
	login bool
	// failure is the message of a fetch that showed that the address is gone.
	failure string
}

// key returns the name in the form of the table's patterns.
func (n need) key() string {
	if n.kind == retired.URL {
		return retired.Normalize(n.name)
	}
	repository, _ := retired.SplitImage(n.name)
	return repository
}

func (n need) inRegistry() bool { return n.kind != retired.URL || retired.IsOCI(n.name) }

func (n need) row(t *retired.Table) (retired.Row, bool) {
	switch n.kind {
	case retired.Image:
		return t.Image(n.name)
	case retired.Package:
		return t.Package(n.name)
	}
	return t.URL(n.name, n.charts...)
}

func (c *checker) table() *retired.Table { return cmp.Or(c.in.Sources.Table, retired.Builtin()) }

func (c *checker) mirrored(n need) bool {
	return slices.ContainsFunc(c.in.Sources.Mirrors, func(from string) bool {
		return retired.IsOCI(from) == n.inRegistry() && retired.Covers(retired.Normalize(from), n.key())
	})
}

// retiredSources compares everything that a new cluster downloads with the table.
func (c *checker) retiredSources() {
	if c.in.Now.IsZero() {
		return
	}
	var found placedFindings
	places, limited := newLocator(c), map[string]map[string]bool{}
	for _, n := range c.needs(places) {
		if c.mirrored(n) {
			continue
		}
		n.login = n.login || c.givenLogin(n.name)
		row, known := n.row(c.table())
		if limit, ok := c.table().Limit(n.key()); ok && !n.login && row.Status != retired.Gone {
			if limited[limit.Pattern] == nil {
				limited[limit.Pattern] = map[string]bool{}
			}
			limited[limit.Pattern][n.name] = true
		}
		if !known && n.failure == "" {
			continue
		}
		if c.in.Sources.Served[n.name] {
			n.caveat = "the registry still serves this image"
		}
		at := *n.by
		at.Origin = places.find(n)
		if n.failure != "" {
			at.annotations = nil // the chart cannot be rendered, which no annotation changes
		}
		if ends, severity := endOf(row, c.in.Now); !ends.IsZero() {
			c.expires(&at, Expiry{Rule: sourceEnding, Severity: severity, Subject: "source " + row.Pattern, At: ends})
		}
		if f, ok := judge(n, row, c.in.Now, c.today()); ok {
			found.add(&at, f)
		}
	}
	found.report(c)
	c.remarkOnSources(limited)
}

// today returns the date that gives the age of the table. A look into the future must not weaken errors.
func (c *checker) today() time.Time {
	if today := c.in.Sources.Today; !today.IsZero() && today.Before(c.in.Now) {
		return today
	}
	return c.in.Now
}

// endOf returns the announced end of a source and the severity after it; zero if there is none.
func endOf(row retired.Row, now time.Time) (time.Time, Severity) {
	switch {
	case row.Status == retired.Announced:
		return row.Date(), Warning
	case row.Status == retired.Gone && row.Date().After(now) && len(row.Sources) > 1:
		return row.Date(), Error
	case row.Status == retired.Gone && row.Date().After(now):
		return row.Date(), Warning
	}
	return time.Time{}, ""
}

// judge returns the finding for a need. The row is zero if only a failed fetch speaks against it.
func judge(n need, row retired.Row, now, today time.Time) (finding, bool) {
	f := finding{subject: n.in + " " + row.Pattern, fix: row.Advice()}
	if ends, _ := endOf(row, now); !ends.IsZero() {
		row.Status = retired.Announced
	}
	f.message = n.describe() + ": " + row.Summary()
	switch {
	case n.failure != "" && row.Pattern == "":
		f.rule, f.message, f.fix = sourceGone, n.failure, ""
	case n.failure != "":
		f.rule = sourceGone
		if row.Status != retired.Gone {
			f.message = n.failure + "; " + row.Summary()
		}
	case row.Status == retired.Gone:
		f.rule = sourceGone
		if caveat := caveatOf(n, row, today); caveat != "" {
			f.severity, f.message = Warning, f.message+"; "+caveat
		}
	case row.Status == retired.Announced:
		f.rule = sourceEnding
		return f, row.Date().Sub(now) <= notice
	default:
		f.rule, f.severity = weakRule(row.Status)
		return f, !row.Date().After(now) && (row.Status != retired.Login || !n.login)
	}
	return f, true
}

func weakRule(status retired.Status) (string, Severity) {
	switch status {
	case retired.Partial:
		return sourceGone, Warning
	case retired.Login:
		return sourceLogin, Warning
	}
	return sourceOutdated, Note
}

// describe leaves out addresses, because they can contain credentials. The row names them.
func (n need) describe() string {
	if n.kind == retired.URL {
		return "the address in " + n.in
	}
	return fmt.Sprintf("%s %s in %s", n.kind, strings.TrimSuffix(n.name, anyTag), n.in)
}

// buildDate matches the date in tags such as v20261201-abcdef.
var buildDate = regexp.MustCompile(`:v?(20\d{6})\b[^/]*$`)

// caveatOf returns why a row that says gone is not enough for an error; empty if it is.
func caveatOf(n need, row retired.Row, now time.Time) string {
	switch {
	case n.caveat != "":
		return n.caveat
	case len(row.Sources) < 2:
		return "fewer than two reports confirm this"
	case row.Stale(now):
		return "this was last checked on " + row.Checked.Format(time.DateOnly) + ", more than six months ago"
	}
	if m := buildDate.FindStringSubmatch(n.name); m != nil {
		if built, err := time.Parse("20060102", m[1]); err == nil && built.After(row.Date()) && now.Sub(built) < recent {
			return "the tag is recent, so it may still exist"
		}
	}
	return ""
}

// placedFindings joins findings that have the same line and text, such as those of all workloads that
// get their image from one kustomization.
type placedFindings struct {
	all   []placedFinding
	index map[string]int
}

type placedFinding struct {
	finding
	items []*item
}

func (p *placedFindings) add(it *item, f finding) {
	key := it.Origin.String() + "\x00" + f.message
	i, ok := p.index[key]
	if !ok {
		if p.index == nil {
			p.index = map[string]int{}
		}
		i, p.index[key], p.all = len(p.all), len(p.all), append(p.all, placedFinding{finding: f})
	}
	if !slices.ContainsFunc(p.all[i].items, func(other *item) bool { return other.id == it.id }) {
		p.all[i].items = append(p.all[i].items, it)
	}
}

func (p *placedFindings) report(c *checker) {
	for _, f := range p.all {
		c.reportAll(f.items, f.finding)
	}
}

// remarkOnSources adds one line for each rate limit, and one if the table is old.
func (c *checker) remarkOnSources(limited map[string]map[string]bool) {
	for _, pattern := range slices.Sorted(maps.Keys(limited)) {
		row, _ := c.table().Limit(retired.Normalize(pattern))
		c.remarks = append(c.remarks, Remark{pattern, fmt.Sprintf("%s, and a new cluster needs %s from there. %s",
			row.Reason, text.Count(len(limited[pattern]), "download"), row.Advice())})
	}
	if t := c.table(); t.Stale(c.today()) {
		c.remarks = append(c.remarks, Remark{"table", fmt.Sprintf("The table of retired sources is from %s, more than six months ago, "+
			"so its errors are only warnings. Upgrade Refloat.", t.Checked().Format(time.DateOnly))})
	}
}

// operatorAPIs finds API versions that an operator has dropped, or will drop. If the manifests have the CRD or
// pin the version of the operator, the rule version-not-served decides. They do neither for the cluster path.
func (c *checker) operatorAPIs() {
	if c.in.Now.IsZero() {
		return
	}
	var all groups
	pins := sync.OnceValue(c.pins)
	for i, it := range c.withOthers() {
		_, defined := c.definitions[it.id.GroupKind()]
		applied := i < len(c.items)
		if applied && defined || !strings.Contains(it.id.Group, ".") {
			continue
		}
		row, ok := c.table().API(it.GetAPIVersion(), it.id.Kind)
		if ok && (row.Status == retired.Announced || !row.Date().After(c.in.Now)) && (!applied || !pinned(it.GetAPIVersion(), pins())) {
			all.add(it, finding{rule: operatorAPI, subject: row.Pattern, once: true, fix: row.Advice(),
				message: fmt.Sprintf("version %s of {} may not be served: %s", row.Pattern, row.Reason)})
		}
	}
	all.report(c)
}
