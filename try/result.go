// Package try lints the clusters of a working tree, drills them in a sandbox and gives the verdict. Start
// at Trial.
package try

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/apply"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/manifests/drill"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/recovery/report"
)

// Verdict says whether a cluster would come up.
type Verdict string

// These are the verdicts.
const (
	// Yes means that the drill succeeded.
	Yes Verdict = "yes"
	// Probably means that lint found no error, and that there was no drill.
	Probably Verdict = "probably"
	// Unknown means that no object could be checked, that the drill failed for a reason that may exist only in the sandbox,
	// or what lint.Unknown means.
	Unknown = Verdict(lint.Unknown)
	// Unlikely and Stuck are as in package lint.
	Unlikely = Verdict(lint.Unlikely)
	Stuck    = Verdict(lint.Stuck)
	// No means that lint found an error, that the API server refused an object, or that a
	// workload is broken.
	No Verdict = "no"
)

// Cluster is the result for one cluster of a repository.
type Cluster struct {
	Paths []string `json:"paths"`
	// Values are the values files of the paths that are charts.
	Values []string `json:"valuesFiles,omitempty"`
	// Spoke is the destination of the Applications, if Argo CD runs on another cluster.
	Spoke string `json:"argoCDCluster,omitempty"`
	// Left are further paths, which do not render.
	Left    []string `json:"unrenderedPaths,omitempty"`
	Verdict Verdict  `json:"verdict"`
	// Gaps describe what the verdict does not cover.
	Gaps []string `json:"gaps,omitempty"`
	// Report has the findings. With a base commit, it has only the new ones, and Old counts the rest.
	*lint.Report
	Old   int    `json:"oldFindings,omitempty"`
	Drill *Drill `json:"drill,omitempty"`
	// Unpulled are the images that could not be pulled on this machine.
	Unpulled []string `json:"unpulledImages,omitempty"`
	// DrillReport is nil if there was no drill.
	DrillReport *report.Report `json:"-"`
	// Expanded is the rendering, and Options are its input. It is nil if errors stopped the rendering.
	Expanded *gitops.Result `json:"-"`
	Options  gitops.Options `json:"-"`
	// Sandbox is an input of Drilled.
	Sandbox Sandbox `json:"-"`

	target target
	// outlook takes the place of Probably and Yes, unless it is empty. The first gap is its reason.
	outlook Verdict
	// read has the files of the rendering, and unfinished those with a definition that was not expanded.
	read       *recorder
	unfinished []string
	// unread has the findings before they are condensed, and the ignored ones.
	unread []lint.Finding
	// blank is true if no object was rendered.
	blank bool
	// unreached is true if an interrupt came before the end of its lint.
	unreached bool
}

// Drill is the summary of a drill that succeeded.
type Drill struct {
	Kubernetes  string  `json:"kubernetes"`
	Seconds     float64 `json:"recoveryTimeSeconds"`
	Matched     int     `json:"matched"`
	NotProvable int     `json:"notProvable"`
	// Omitted counts the objects whose CRDs the sandbox does not have.
	Omitted int `json:"objectsWithoutCRD,omitempty"`
	// Containers is true if the nodes ran containers.
	Containers bool `json:"containers,omitempty"`
	// Reclassed counts the claims that got the default StorageClass in place of one from outside of the repository.
	Reclassed int `json:"claimsWithDefaultClass,omitempty"`
	// Keyless is true if encrypted values were not decrypted.
	Keyless bool `json:"placeholders,omitempty"`
}

// Linted returns the result before a drill. base has the findings of the base commit; it can be nil.
// gaps are those that the findings do not show.
func Linted(paths []string, found, base *lint.Report, gaps ...string) *Cluster {
	c := &Cluster{Paths: paths, Verdict: Probably, Gaps: slices.Concat(gaps, found.Gaps()), Report: found}
	if found.Worst(lint.Error) {
		c.Verdict = No
	} else if outlook, reason := found.Outlook(); outlook != "" {
		c.Verdict, c.outlook = Verdict(outlook), Verdict(outlook)
		c.Gaps = append([]string{reason}, text.Without(c.Gaps, reason)...)
	}
	if gap := found.Unchecked(); gap != "" {
		c.Gaps = append(c.Gaps, gap)
	}
	if c.keyless() {
		c.Gaps = append(c.Gaps, "encrypted values were not checked without their key")
	}
	for _, f := range found.Findings {
		if f.Unchecked() || f.Rule == "empty-root" || f.Rule == "invalid-manifest" {
			c.unfinished = append(c.unfinished, f.Origin.File)
		}
	}
	c.unfinished, c.unread, c.Report = slices.Compact(c.unfinished), slices.Concat(found.Findings, found.Ignored), new(*found)
	if base != nil {
		c.Report = found.Since(base)
		c.Old = len(found.Findings) - len(c.Findings)
	}
	c.Findings, c.Ignored = withFlags(lint.Condensed(c.Findings)), withFlags(c.Ignored)
	return c
}

// keyless reports whether the cluster needs a key that was not given.
func (c *Cluster) keyless() bool {
	return slices.ContainsFunc(c.Needs, func(n lint.Need) bool { return n.Key })
}

// Drilled updates the result with the report of a drill. omitted counts the objects that the drill
// left out because their CRDs are missing in the sandbox.
func (c *Cluster) Drilled(r *report.Report, kubernetes string, omitted int) {
	c.addSkipped(r.Unread)
	c.addUnpulled(r)
	if v := r.Verification; v.Matches() && r.RecoveryTimeSeconds != nil {
		c.Verdict = cmp.Or(c.outlook, Yes)
		c.Drill = &Drill{
			Kubernetes:  kubernetes,
			Seconds:     *r.RecoveryTimeSeconds,
			Matched:     v.Matched,
			NotProvable: v.NotProvable,
			Omitted:     omitted,
			Containers:  c.Sandbox.Containers,
		}
		c.addChanges(r.Drilled)
		c.Drill.Keyless = c.Sandbox.Keyless
		// The user can add a CRD that is missing, but not one that an operator or the distribution installs.
		missing := slices.ContainsFunc(c.unread, func(f lint.Finding) bool { return f.Rule == manifests.MissingDefinition })
		if omitted > 0 && missing && len(c.Gaps) == 0 {
			c.Gaps = append(c.Gaps, leftOut(omitted))
		}
		return
	}
	failure := v1beta1.Failure{Phase: v1beta1.PhaseVerify, Message: "the cluster was not verified"}
	if r.Failure != nil {
		failure = *r.Failure
	}
	c.Verdict = cmp.Or(c.outlook, Unknown)
	explained := false
	for _, wave := range r.Waves {
		for _, o := range wave.Objects {
			if o.Failed && !o.Optional {
				explained = c.addFailed(o, kubernetes, len(c.Gaps)+omitted == 0) || explained
			}
		}
	}
	if !explained {
		c.Undrilled(fmt.Sprintf("the drill stopped in %s: %s", failure.Phase, failure.Message))
	}
}

// addChanges records what the drill has done without, because the repository does not define the nodes and their storage.
func (c *Cluster) addChanges(changes []drill.Change) {
	private := cmp.Or(c.Expanded, &gitops.Result{}).Private
	for _, change := range changes {
		if change.Rule == drill.StorageClassRule {
			c.Drill.Reclassed++
		}
		need := lint.Need{What: "a machine with " + private.Scrub(change.Demand)}
		if change.Demand != "" && !slices.Contains(c.Needs, need) {
			c.Needs = append(c.Needs, need)
		}
	}
}

// addFailed records an object that ended the drill. It reports whether it added a finding.
func (c *Cluster) addFailed(o report.Object, kubernetes string, complete bool) bool {
	message, certain := c.Sandbox.broken(o, complete)
	if c.Sandbox.refused(o, complete) {
		message, certain = fmt.Sprintf("Kubernetes %s refuses %s: %s", kubernetes, o.ID, o.Message), !c.Sandbox.Keyless
		if caveat := c.Sandbox.Services.caveat(o.Message); caveat != "" {
			message, certain = message+". The sandbox may be the reason: "+caveat, false
		} else if !certain {
			message += ". A placeholder for an encrypted value may be the reason; pass the key with --bootstrap-file"
		}
	}
	switch {
	case certain:
		c.Verdict = No
		c.Add(lint.DrillFailed, lint.Error, manifests.ParseOrigin(o.Origin), message)
	case message != "":
		c.Add(lint.DrillFailed, lint.Warning, manifests.ParseOrigin(o.Origin), message)
	}
	return message != ""
}

// addSkipped records the parts that lint read and the drill did not.
func (c *Cluster) addSkipped(unread []manifests.Problem) {
	n := 0
	for _, w := range unread {
		same := func(f lint.Finding) bool { return f.Unchecked() && f.Origin.String() == w.Origin.String() }
		if !slices.ContainsFunc(c.unread, same) {
			c.Add(manifests.NotChecked, lint.Warning, w.Origin, "only in the drill: "+w.Message)
			n++
		}
	}
	if n > 0 {
		c.Gaps = append(c.Gaps, "the drill skipped "+text.Count(n, "source"))
	}
}

// addGuessed records the objects with a placeholder that have failed in a drill.
func (c *Cluster) addGuessed(r *report.Report, guessed []manifests.Pattern) {
	n := 0
	for _, wave := range r.Waves {
		for _, o := range wave.Objects {
			isIt := func(p manifests.Pattern) bool { return manifests.ID(p).String() == o.ID }
			if o.Failed && slices.ContainsFunc(guessed, isIt) {
				c.Add(lint.DrillFailed, lint.Warning, manifests.ParseOrigin(o.Origin),
					o.ID+" has failed: "+o.Message+". A placeholder for a variable may be the reason; pass the values with --bootstrap-file")
				n++
			}
		}
	}
	if n > 0 {
		c.Gaps = append(c.Gaps, text.Count(n, "object")+" failed with placeholders for variables")
	}
}

// Undrilled records why the sandbox gave no answer.
func (c *Cluster) Undrilled(reason string) {
	c.Verdict = cmp.Or(c.outlook, Unknown)
	c.Add(lint.DrillFailed, lint.Warning, manifests.Origin{File: c.Paths[0]}, reason)
}

// refused reports whether a real cluster would refuse the object too. A webhook counts only if it
// runs and denies the object. If parts of the repository are missing, only invalid values count.
//
// Foreign text: only the answer of the webhook shows a network error.
func (s Sandbox) refused(o report.Object, complete bool) bool {
	if o.Attempts == 0 || o.AppliedAt != nil {
		return false
	}
	switch apply.Rejection(o.Rejection) {
	case apply.RejectionInvalid:
		return true
	case apply.RejectionDenied:
		return complete && s.Containers && (s.Egress || !networkError.MatchString(o.Message))
	case apply.RejectionWebhookFailed:
		return false
	}
	return complete
}

// Name returns the paths for a heading.
func (c *Cluster) Name() string {
	name := cmp.Or(some(slices.Concat(c.Paths, c.Left)), "none that Refloat can render")
	if len(c.Values) > 0 {
		name += " with " + some(c.Values)
	}
	if c.Spoke != "" {
		name += " for " + c.Spoke
	}
	return name
}

// shortName returns the only path, else the name of the environment.
func (c *Cluster) shortName() string {
	if c.Spoke != "" {
		return c.Spoke
	}
	if len(c.Paths) == 1 && len(c.Values) == 0 {
		return c.Paths[0]
	}
	return cmp.Or(c.target.Name, c.Name())
}

// Answer returns the verdict as a sentence.
func (c *Cluster) Answer() string {
	answer := "Would come up: " + string(c.Verdict)
	switch {
	case c.Verdict == No:
		if !c.Failed() {
			answer += ", as at the base commit"
		}
		answer += also(c.Gaps)
	case c.unreached:
		answer += ", because its check was interrupted"
	case c.Verdict == Unknown && c.blank:
		answer += ", because nothing could be checked"
	case c.outlook != "":
		others := slices.Clone(c.Gaps[1:])
		if c.Drill == nil && !c.awaitsDrill() {
			others = append(others, "the drill did not finish")
		}
		answer += ", because " + c.Gaps[0] + also(others)
	case c.Verdict == Unknown:
		answer += ", because the drill did not finish"
	case len(c.Gaps) > 0:
		answer += ", but " + strings.Join(c.Gaps, ", and ")
	}
	return answer
}

// also names the first gaps of an answer that they do not decide.
func also(gaps []string) string {
	const most = 3
	if len(gaps) == 0 {
		return ""
	}
	if len(gaps) > most {
		gaps = append(gaps[:most-1:most-1], fmt.Sprintf("-o json lists %d more gaps", len(gaps)-most+1))
	}
	return "; also, " + strings.Join(gaps, ", and ")
}

// awaitsDrill reports whether lint has checked something and found no error, and no drill has followed.
func (c *Cluster) awaitsDrill() bool {
	drilled := c.Drill != nil || slices.ContainsFunc(c.Findings, func(f lint.Finding) bool { return f.Rule == lint.DrillFailed })
	return c.Verdict != No && !c.blank && !drilled
}

// Failed reports whether the result has an error that the base commit does not have.
func (c *Cluster) Failed() bool { return c.Worst(lint.Error) }

// Incomplete reports whether the checks missed a part of the repository.
func (c *Cluster) Incomplete() bool { return c.Verdict == Unknown || len(c.Gaps) > 0 }

// String describes the drill in one line.
func (d *Drill) String() string {
	took := time.Duration(d.Seconds * float64(time.Second)).Round(100 * time.Millisecond)
	return fmt.Sprintf("%s verified on Kubernetes %s, recovery time %s", text.Count(d.Matched, "object"), d.Kubernetes, took)
}

// Limits says in one line what the sandbox cannot show, whatever the repository has. It is "" if there is nothing.
func (d *Drill) Limits() string {
	var limits []string
	switch {
	case d.NotProvable == 0:
	case d.Containers:
		limits = append(limits, fmt.Sprintf("the health of %d is not provable, see the report", d.NotProvable))
	default:
		const why = "hooks that ran, or objects that need real pods (--nodes containers)"
		limits = append(limits, fmt.Sprintf("%d not provable: %s", d.NotProvable, why))
	}
	if d.Omitted > 0 {
		limits = append(limits, leftOut(d.Omitted))
	}
	if d.Reclassed > 0 {
		limits = append(limits, text.Count(d.Reclassed, "claim")+" used the default StorageClass of the sandbox")
	}
	if d.Keyless {
		limits = append(limits, "encrypted values were placeholders")
	}
	return strings.Join(limits, "; ")
}

func leftOut(objects int) string {
	return "the drill left out " + text.Count(objects, "object") + " with CRDs from elsewhere"
}

// Findings returns the findings of all clusters, each once.
func Findings(clusters []*Cluster) *lint.Report {
	all := &lint.Report{}
	for _, c := range clusters {
		all.Objects += c.Objects
		all.Findings, all.Ignored = appendNew(all.Findings, c.Findings), appendNew(all.Ignored, c.Ignored)
		for _, remark := range c.Remarks {
			if !slices.ContainsFunc(all.Remarks, func(other lint.Remark) bool { return other.Subject == remark.Subject }) {
				all.Remarks = append(all.Remarks, remark)
			}
		}
		for _, need := range c.Needs {
			if !slices.Contains(all.Needs, need) {
				all.Needs = append(all.Needs, need)
			}
		}
	}
	all.Findings = lint.Condensed(all.Findings) // clusters can have different first objects
	return all
}

func appendNew(all, more []lint.Finding) []lint.Finding {
	for _, f := range more {
		i := slices.IndexFunc(all, func(other lint.Finding) bool { return other.Fingerprint == f.Fingerprint })
		if i < 0 {
			all = append(all, f)
		} else if !all[i].Severity.AtLeast(f.Severity) {
			all[i] = f
		}
	}
	return all
}
