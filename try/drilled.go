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
