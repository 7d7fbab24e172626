// Package try lints the clusters of a working tree, drills them in a sandbox and gives the verdict. Start
// at Trial.
package try

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/check/lint"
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
