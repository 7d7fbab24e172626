package verify

import (
	"context"
	"slices"
	"strings"
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/health"
	"github.com/refloat-dev/refloat/manifests/redact"
)

// recorder collects the results for the rendered objects in a report, without confidential values.
type recorder struct {
	*target
	// secrets is the result of allConfidential.
	secrets     *redact.Texts
	readSecrets sync.Once

	mu     sync.Mutex
	report Report
}

func (r *recorder) record(ctx context.Context, c *comparison) {
	if len(c.found) > 0 && !c.secret {
		hide(c.found, r.allConfidential(ctx), c.desired, c.live.Object)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	differs := len(c.found) > 0
	switch {
	case c.trouble != "":
		f := r.finding(c.item, "it could not be compared: "+c.trouble)
		f.Incomparable = true
		r.report.Changed = append(r.report.Changed, f)
		return
	case differs && createdOnly(c.object) && r.Listing == nil:
		r.report.Matched++
		r.exempt(c.item, whyCreatedOnly(c.object), describe(c.found, c.secret))
	case differs:
		f := r.finding(c.item, describe(c.found, c.secret))
		f.Changes = changes(c.found, c.secret)
		r.report.Changed = append(r.report.Changed, f)
	default:
		r.report.Matched++
		c.nameDropped()
		if c.weak == "" && c.trusted {
			c.weak = "its pod or rights have more than the repository; without an inventory, that counts as the work of the installer"
		}
		if c.weak != "" {
			r.report.Weak = append(r.report.Weak, r.finding(c.item, c.weak))
		}
	}
	for rule, detail := range c.used.each {
		r.exempt(c.item, rule, detail)
	}
}

func (r *recorder) assess(i int, a health.Assessment) {
	r.mu.Lock()
	defer r.mu.Unlock()
	message := string(a.Status) + ": " + a.Message
	switch a.Status {
	case health.Healthy:
		r.report.Healthy++
	case health.NotProvable:
		f := r.finding(i, a.Message)
		f.Unpulled = r.unpulled.Images(i)
		r.report.NotProvable = append(r.report.NotProvable, f)
	case health.NotReported:
		r.report.NotReported = append(r.report.NotReported, r.finding(i, a.Message))
	default:
		if rule := excused(r.objects[i]); rule != "" {
			r.exempt(i, rule, message)
			return
		}
		f := r.finding(i, message)
		f.Progressing = a.Status == health.Progressing
		r.report.Unhealthy = append(r.report.Unhealthy, f)
	}
}

// missing records an object that does not exist.
func (r *recorder) missing(i int, detail string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if rule, excuse := mayBeGone(r.objects[i]); rule != "" {
		r.skip(i, rule, excuse)
		if rule != ruleOptional {
			r.report.NotProvable = append(r.report.NotProvable, r.finding(i, excuse))
		}
		return
	}
	r.report.Missing = append(r.report.Missing, r.finding(i, detail))
}

// skip records an object that does not need to exist. It takes no lock.
func (r *recorder) skip(i int, rule, detail string) {
	r.report.Skipped++
	r.exempt(i, rule, detail)
}

// exempt records the use of a rule. The caller must hold the lock.
func (r *recorder) exempt(i int, rule, detail string) {
	f := r.finding(i, detail)
	f.Rule = rule
	r.report.Exempt = append(r.report.Exempt, f)
}

// allConfidential returns Confidential with the texts of the cluster's Secrets, except Helm's large
// records; nil if they cannot be read. It reads them once, when the first value would be shown.
func (r *recorder) allConfidential(ctx context.Context) *redact.Texts {
	r.readSecrets.Do(func() {
		texts := redact.Union(r.Confidential)
		secrets := cluster.Resource{Version: "v1", Resource: "secrets", Kind: "Secret"}
		_, err := r.client.List(ctx, secrets, func(u *unstructured.Unstructured) error {
			if !strings.HasPrefix(u.GetName(), helmRecord) {
				texts.AddSecret(u)
			}
			return nil
		})
		if err != nil {
			r.Log.Info("hiding all values, because the Secrets cannot be read", "detail", err.Error())
			return
		}
		r.secrets = texts
	})
	return r.secrets
}

// explainUnhealthy adds the pod and the container to the findings about workloads.
func (r *recorder) explainUnhealthy(ctx context.Context) {
	if r.Simulated || r.Listing != nil {
		return
	}
	slices.SortStableFunc(r.report.Unhealthy, func(a, b Finding) int { return a.ID.Compare(b.ID) })
	for n, f := range r.report.Unhealthy[:min(len(r.report.Unhealthy), maxExplained)] {
		if i, ok := r.index[f.ID]; ok {
			found, _ := r.inspect(ctx, r.objects[i]) // the finding is true without it
			r.report.Unhealthy[n].Detail = found.After(f.Detail)
		}
	}
}

func (r *recorder) finish() *Report {
	for _, list := range [][]Finding{r.report.Missing, r.report.Changed, r.report.Extra,
		r.report.Unhealthy, r.report.NotProvable, r.report.NotReported, r.report.Weak, r.report.Exempt} {
		slices.SortStableFunc(list, func(a, b Finding) int { return a.ID.Compare(b.ID) })
	}
	return &r.report
}

// maxExplained limits the unhealthy objects whose pods are read.
const maxExplained = 10

// hide marks the differences between two objects whose values must not be shown: those with text
// from a Secret, and those that look like credentials. If texts is nil, the Secrets are unknown, and
// it marks all.
func hide(found []difference, texts *redact.Texts, a, b map[string]any) {
	fields := redact.FieldsOf(a, b)
	for i, f := range found {
		values := []any{f.want, f.have}
		// kubectl's annotation is a copy of the object, in which values are escaped once more.
		found[i].hidden = texts == nil || slices.Contains(f.path, lastAppliedAnnotation) || texts.Within(values) || fields.HasCredential(values)
	}
}
