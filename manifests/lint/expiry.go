package lint

import (
	"fmt"
	"slices"
	"time"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/decay/expiry"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

const (
	certificateExpiry, credentialExpiry = "certificate-expiry", "credential-expiry"
	// ExpiryNotice is how long before its date an expiry is a warning.
	ExpiryNotice = 30 * 24 * time.Hour
)

var expiryRules = []Rule{
	{certificateExpiry, Error, "A certificate has expired or expires within 30 days",
		"The running cluster may have a newer one. A new cluster gets this one, and clients refuse it after its date.",
		"Replace the certificate, or let cert-manager issue it."},
	{credentialExpiry, Warning, "A token, key or license has expired or expires within 30 days",
		"The running cluster may have a newer one, or may need it only at startup. A new cluster gets this one.",
		"Replace it, and update the annotation " + keys.AnnotationExpires + " if the object has one."},
}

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
	it := &item{annotations: annotations}
	return slices.DeleteFunc(dates, func(d expiry.Date) bool { return it.ignores(expiryRule(d)) })
}

// expiring reports the dates in the objects, in the bootstrap Secrets and in the SealedSecrets that
// could be opened.
func (c *checker) expiring() {
	if c.in.Now.IsZero() {
		return
	}
	served := c.caBundles()
	rendered := map[manifests.ID]bool{}
	for _, u := range c.in.Units {
		rendered[u.Definition] = !u.Delegated()
	}
	for _, it := range c.items {
		if it.NeverWritten() {
			continue
		}
		c.stated(it, it.id.String())
		switch {
		case it.is(definitionKind), it.is(apiServiceKind), it.is(mutatingKind), it.is(validatingKind): // see caBundles
		case rendered[it.id]: // the values of a release are found in its objects
		case it.is(sealedSecretKind):
			c.content(it, it.id.String(), it.in(secretKind, it.id.Name), expiry.Data(c.unsealed[it]), served)
		case !c.sealingKey(it):
			c.content(it, it.id.String(), it.id, expiry.Object(it.raw), served)
		}
	}
	for _, s := range c.in.Given {
		it := givenItem(s)
		c.stated(it, "bootstrap "+it.id.String())
		if !c.sealingKey(it) {
			c.content(it, "bootstrap "+it.id.String(), it.id, expiry.Data(s.Data), served)
		}
	}
}

// givenItem returns the name and the metadata of a bootstrap Secret.
func givenItem(s gitops.BootstrapSecret) *item {
	return &item{id: manifests.ID{Kind: s.Kind, Namespace: s.Namespace, Name: s.Name}, labels: s.Labels, annotations: s.Annotations}
}

// stated reports the date in the annotation of an object.
func (c *checker) stated(it *item, name string) {
	dates, err := expiry.Stated(it.annotations)
	if err != nil {
		c.report(it, finding{rule: credentialExpiry, subject: keys.AnnotationExpires, message: fmt.Sprintf("%s: %v", name, err),
			why: "Refloat cannot warn before the credential expires.", fix: "Fix the annotation."})
	}
	for _, d := range dates {
		c.dated(it, name, d, Warning, "")
	}
}

// content reports the dates in an object, which is called id on the cluster. What happens after such a
// date depends on the program that reads it, so it is an error only for a backend of the API server.
func (c *checker) content(it *item, name string, id manifests.ID, dates []expiry.Date, served []callee) {
	if len(dates) == 0 || c.renewed(it, id) {
		return
	}
	for _, d := range dates {
		at := slices.IndexFunc(served, func(s callee) bool { return d.Serves(s.host) && c.mounts(s.backend, id) })
		if at < 0 {
			c.dated(it, name, d, Warning, "")
		} else {
			c.dated(it, name, d, Error, "; "+served[at].name+" answers with it")
		}
	}
}

// mounts reports whether the pods of a backend use a Secret or ConfigMap.
func (c *checker) mounts(b backend, id manifests.ID) bool {
	return slices.ContainsFunc(c.refs, func(r reference) bool {
		return r.to == id && slices.ContainsFunc(b.workloads, func(w *workload) bool { return w.item == r.from })
	})
}

// renewed reports whether a controller replaces the content of a Secret or ConfigMap.
func (c *checker) renewed(it *item, id manifests.ID) bool {
	if c.produced.made[id] || c.produced.granted[id] || kinds.InjectsCA(it.annotations) {
		return true
	}
	maker, made := c.produced.Maker(id)
	return made && !kinds.Of(maker.GroupKind()).CopiesContent
}

// dated records a date, and reports it if it is near or has passed. after is the severity after the date.
func (c *checker) dated(it *item, name string, d expiry.Date, after Severity, detail string) {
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
