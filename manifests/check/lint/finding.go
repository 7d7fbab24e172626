package lint

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// Severity and its values are those of package manifests.
type Severity = manifests.Severity

// These are the severities.
const (
	Error   = manifests.Error
	Warning = manifests.Warning
	Note    = manifests.Note
)

// Finding is a problem in a report. Its rule, severity and fix are always set.
type Finding struct {
	manifests.Problem
	// Why explains why the problem only affects a new cluster. Like Message and Fix, it is one sentence.
	Why string `json:"why"`
	// Basis says why an error is certain. It is empty for other severities.
	Basis string `json:"basis,omitempty"`
	// Claim is a digest of an error and the content of its objects, if a verified rebuild can disprove it: see
	// Report.Disproved. It can be that of a Secret, so it is not printed.
	Claim string `json:"-"`
	// Also contains other objects with the same problem and cause.
	Also []manifests.ID `json:"also,omitempty"`
	// IgnoredByFile is true if an Ignore suppresses the finding, and not an annotation.
	IgnoredByFile bool `json:"ignoredByFile,omitempty"`
	// Repeats counts the other findings with the same cause that name no object.
	Repeats int `json:"repeats,omitempty"`
	// Excusable is true if a part that was not checked may have what is missing.
	Excusable bool `json:"-"`
	// Gap is set if the finding is no error, and yet rules out a plain yes. It completes the phrase "probably, but", and {}
	// stands for the subjects of all findings with this text.
	Gap string `json:"-"`
	// Outlook is set if the finding is no error, and yet rules out "probably".
	Outlook Outlook `json:"-"`
	// Limit is set if each new cluster uses up a part of it.
	Limit *kinds.Limit `json:"limit,omitempty"`
	// Fingerprint depends only on rule, object and subject. It does not change when the object
	// moves to another file.
	Fingerprint string `json:"fingerprint"`

	// aboutOne is the message without the number of the other objects; empty if it has no object.
	aboutOne string
	// reason is the innermost error of a file that was not rendered, without what led to that file.
	reason string
	// chart is true if the finding is about a skipped chart that no object names.
	chart bool
}

func (f Finding) fingerprint() string {
	key := strings.Join([]string{f.Rule, f.Object.String(), f.Subject}, "\x00")
	if (f.Object == manifests.ID{}) {
		key += "\x00" + f.Origin.File + "\x00" + f.Message
	}
	return text.Digest(key)[:32]
}

// Report is the result of a lint run.
type Report struct {
	// Findings are sorted by file, line and rule.
	Findings []Finding `json:"findings"`
	// Ignored contains findings that an annotation of the object or an Ignore suppresses.
	Ignored []Finding `json:"ignored,omitempty"`
	// Needs are what a new cluster must have besides the repository. They are set only with Input.Assume.
	Needs []Need `json:"needs,omitempty"`
	// Expiries are sorted by date. They include those that are too far away for a finding.
	Expiries []Expiry `json:"expiries,omitempty"`
	// Remarks are about the whole run, such as an old table of retired sources.
	Remarks []Remark `json:"remarks,omitempty"`
	// Objects is the number of objects that were checked.
	Objects int `json:"objects"`
}

// Count returns the number of findings with this severity.
func (r *Report) Count(s Severity) int {
	n := 0
	for _, f := range r.Findings {
		if f.Severity == s {
			n++
		}
	}
	return n
}

// Worst reports whether there is a finding with at least this severity.
func (r *Report) Worst(s Severity) bool {
	return slices.ContainsFunc(r.Findings, func(f Finding) bool { return f.Severity.AtLeast(s) })
}

// Only returns the report without findings below this severity. Parts that could not be read stay.
func (r *Report) Only(s Severity) *Report {
	weaker := func(f Finding) bool { return !f.Severity.AtLeast(s) && !f.Unchecked() }
	only := *r
	only.Findings = slices.DeleteFunc(slices.Clone(r.Findings), weaker)
	only.Ignored = slices.DeleteFunc(slices.Clone(r.Ignored), weaker)
	return &only
}

// Ignore selects findings. Empty fields match everything.
type Ignore struct {
	Rule string `json:"rule"`
	// File is a file or a directory. It can have * within a name.
	File string `json:"file,omitempty"`
	// Object is the object or the subject of a finding, as lint prints it.
	Object string `json:"object,omitempty"`
	// Reason is for readers.
	Reason string `json:"reason,omitempty"`
}

// Selects reports whether the entry is for a finding.
func (i Ignore) Selects(f Finding) bool {
	inFile := i.File == ""
	for name := f.Origin.File; !inFile && name != path.Dir(name); name = path.Dir(name) {
		inFile, _ = path.Match(path.Clean(i.File), name)
	}
	return i.Rule == f.Rule && inFile && (i.Object == "" || i.Object == f.Subject || i.Object == f.Object.String() && len(f.Also) == 0)
}

// Ignore moves the findings that a list selects to Ignored.
func (r *Report) Ignore(list []Ignore) {
	r.Findings = slices.DeleteFunc(r.Findings, func(f Finding) bool {
		selected := slices.ContainsFunc(list, func(i Ignore) bool { return i.Selects(f) })
		f.IgnoredByFile = selected
		if selected {
			r.Ignored = append(r.Ignored, f)
		}
		return selected
	})
}

// cause is the same for findings that one change fixes.
func (f Finding) cause() string {
	cause := f.Fingerprint
	switch {
	case f.Severity == Note:
		cause = ""
	case f.Rule == "missing-definition" && strings.Contains(f.Object.Group, "."):
		cause = f.Object.Group
	case f.Rule == sourceGone && f.Subject != "":
		cause = f.Subject[strings.LastIndex(f.Subject, " ")+1:] // the row of the table
	case f.Subject != "" && (f.Unchecked() || f.Rule == "invalid-manifest" || strings.HasPrefix(f.Rule, "missing-")):
		cause = f.Subject
	case f.Rule == "quota-needs-resources", f.Rule == "invalid-image", f.Rule == manifests.OrderDeadlock:
		// The containers or the volumes of a pod often have the same fault.
		cause = f.Object.String()
	case f.Rule == "invalid-manifest" && f.Origin.File != "": // a template or a base that is rendered several times
		// The Applications of one ApplicationSet have the same origin, so the reason counts too.
		cause = f.Origin.String() + f.reason
	case f.Rule == manifests.InvalidObject && f.Origin.Line > 0:
		cause = f.Origin.String() + strings.ReplaceAll(f.Message, f.Object.String(), "")
	case f.Rule == "nondeterministic-render":
		cause = f.Origin.Unit
	case f.Rule == "image-from-own-registry":
		cause, _, _ = strings.Cut(f.Subject, "/")
	case f.Rule == "sync-wave-contradiction", f.Rule == "retired-operator-api", f.Rule == "conversion-without-backend":
		cause = f.Subject
	}
	return strings.Join([]string{f.Rule, string(f.Severity), cause}, "\x00")
}

// Condensed returns one finding for each cause, such as an object that several others miss. The first of each stays,
// and lists the objects of the others.
func Condensed(findings []Finding) (out []Finding) {
	first := map[string]int{}
	for _, f := range findings {
		cause := f.cause()
		i, seen := first[cause]
		if !seen {
			first[cause], f.Also = len(out), slices.Clone(f.Also)
			out = append(out, f)
			continue
		}
		out[i].Message = cmp.Or(out[i].aboutOne, out[i].Message) // Also has the number now
		if f.Object == (manifests.ID{}) {
			out[i].Repeats = max(out[i].Repeats, f.Repeats) + 1
		}
		for _, id := range append([]manifests.ID{f.Object}, f.Also...) {
			if id != out[i].Object && !slices.Contains(out[i].Also, id) {
				out[i].Also = append(out[i].Also, id)
			}
		}
	}
	return out
}

// settle completes and sorts the findings, and removes duplicates.
func settle(all []Finding) []Finding {
	for i := range all {
		f := &all[i]
		f.Fingerprint = f.fingerprint()
		if f.Severity == Error {
			f.Basis = rule(f.Rule).Basis
		}
	}
	slices.SortStableFunc(all, func(a, b Finding) int {
		return cmp.Or(strings.Compare(a.Origin.File, b.Origin.File), cmp.Compare(a.Origin.Line, b.Origin.Line),
			strings.Compare(a.Rule, b.Rule), a.Object.Compare(b.Object), strings.Compare(a.Subject, b.Subject),
			b.Severity.Compare(a.Severity), strings.Compare(a.Message, b.Message))
	})
	out, seen := all[:0], map[string]bool{}
	for _, f := range all {
		if !seen[f.Fingerprint] {
			seen[f.Fingerprint] = true
			out = append(out, f)
		}
	}
	return out
}
