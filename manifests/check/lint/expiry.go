package lint

import (
	"fmt"
	"slices"
	"time"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/expiry"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

const (
	certificateExpiry, credentialExpiry = "certificate-expiry", "credential-expiry"
	// ExpiryNotice is how long before its date an expiry is a warning.
	ExpiryNotice = 30 * 24 * time.Hour
)

// AboutExpiry reports whether a rule is about the date of a certificate or credential. Its messages
// have only the object, the key and the date, so they can be shown for Secrets.
func AboutExpiry(rule string) bool { return rule == certificateExpiry || rule == credentialExpiry }

func expiryRule(d expiry.Date) string {
	if d.Kind == expiry.Certificate || d.Kind == expiry.Bundle {
		return certificateExpiry
	}
	return credentialExpiry
}

// Unsuppressed removes the dates that the keys.AnnotationLintIgnore of their object suppresses.
func Unsuppressed(dates []expiry.Date, annotations map[string]string) []expiry.Date {
	it := &item{Annotations: annotations}
	return slices.DeleteFunc(dates, func(d expiry.Date) bool { return ignores(it, expiryRule(d)) })
}

// expiring reports the dates in the objects, in the bootstrap Secrets and in the SealedSecrets that
// could be opened.
func expiring(c *checker) {
	if c.in.Now.IsZero() {
		return
	}
	served := caBundles(c)
	for _, it := range c.Items {
		if it.NeverWritten() {
			continue
		}
		stated(c, it, it.ID.String())
		switch {
		case it.Is(index.CRD), it.Is(index.APIService), it.Is(index.MutatingWebhooks), it.Is(index.ValidatingWebhooks): // see caBundles
		case c.expanded[it.ID]: // the values of a release are found in its objects
		case it.Is(sealedSecretKind):
			datesIn(c, it, it.ID.String(), it.Beside(index.Secret, it.ID.Name), expiry.Data(c.unsealed[it]), served)
		case !sealingKey(c, it):
			datesIn(c, it, it.ID.String(), it.ID, expiry.Object(it.Raw), served)
		}
	}
	for _, s := range c.in.Given {
		it := givenItem(s)
		stated(c, it, "bootstrap "+it.ID.String())
		if !sealingKey(c, it) {
			datesIn(c, it, "bootstrap "+it.ID.String(), it.ID, expiry.Data(s.Data), served)
		}
	}
}

// givenItem returns the name and the metadata of a bootstrap Secret.
func givenItem(s gitops.BootstrapSecret) *item {
	return &item{ID: manifests.ID{Kind: s.Kind, Namespace: s.Namespace, Name: s.Name}, Labels: s.Labels, Annotations: s.Annotations}
}

// stated reports the date in the annotation of an object.
func stated(c *checker, it *item, name string) {
	dates, err := expiry.Stated(it.Annotations)
	if err != nil {
		c.report(it, finding{rule: credentialExpiry, subject: keys.AnnotationExpires, message: fmt.Sprintf("%s: %v", name, err),
			why: "Refloat cannot warn before the credential expires.", fix: "Fix the annotation."})
	}
	for _, d := range dates {
		dated(c, it, name, d, Warning, "")
	}
}

// datesIn reports the dates in an object, which is called id on the cluster. What happens after such a
// date depends on the program that reads it, so it is an error only for a backend of the API server.
func datesIn(c *checker, it *item, name string, id manifests.ID, dates []expiry.Date, served []callee) {
	if len(dates) == 0 || renewed(c, it, id) {
		return
	}
	for _, d := range dates {
		at := slices.IndexFunc(served, func(s callee) bool { return d.Serves(s.host) && mounts(c, s.backend, id) })
		if at < 0 {
			dated(c, it, name, d, Warning, "")
		} else {
			dated(c, it, name, d, Error, "; "+served[at].name+" answers with it")
		}
	}
}

// mounts reports whether the pods of a backend use a Secret or ConfigMap.
func mounts(c *checker, b backend, id manifests.ID) bool {
	return slices.ContainsFunc(c.refs, func(r reference) bool {
		return r.to == id && slices.ContainsFunc(b.workloads, func(w *workload) bool { return w.Item == r.from })
	})
}

// renewed reports whether a controller replaces the content of a Secret or ConfigMap.
func renewed(c *checker, it *item, id manifests.ID) bool {
	if c.produced.made[id] || c.produced.granted[id] || kinds.InjectsCA(it.Annotations) {
		return true
	}
	maker, made := c.produced.Maker(id)
	return made && !kinds.Of(maker.GroupKind()).CopiesContent
}

// dated records a date, and reports it if it is near or has passed. after is the severity after the date.
func dated(c *checker, it *item, name string, d expiry.Date, after Severity, detail string) {
	if gitops.Generated(it.Object, d.Pointer) {
		return // each rebuild gets a new one
	}
	f := finding{rule: expiryRule(d), severity: after, subject: d.In(name)}
	c.expires(it, Expiry{Rule: f.rule, Severity: after, Subject: f.subject, At: d.At})
	if c.in.Now.Before(d.At) {
		f.severity = Warning
	}
	if d.At.Sub(c.in.Now) <= ExpiryNotice {
		f.message = expiry.Sentence(f.subject, d.At, c.in.Now) + detail
		c.report(it, f)
	}
}
