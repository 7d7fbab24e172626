package lint

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

const namesOldCluster = "names-old-cluster"

// unlessPlanned makes a note of what depends on the cluster, if lint does not know that.
func unlessPlanned(c *checker) Severity {
	if c.in.Planned {
		return Warning
	}
	return Note
}

// mistakes reports what the file of a product knows to fail on a new cluster.
func mistakes(c *checker) {
	objects := make([]manifests.Object, len(c.Items))
	for i, it := range c.Items {
		objects[i] = it.Object
	}
	together := groups{}
	for _, m := range kinds.MistakesIn(objects, c.in.Kept...) {
		f := finding{rule: m.Rule, scope: m.Message, message: "{each} " + m.Message, fix: m.Fix, limit: m.Limit}
		switch {
		case m.UnlessRestored && c.in.Restored, m.Rule == kinds.TrustsOldCluster && c.in.KeepsKeys:
			continue
		case m.Empty && c.in.Assume != nil:
			f.severity, f.gap = Warning, withoutData
		case m.Note, m.Rule == kinds.TrustsOldCluster && c.in.Announces: // the hub may not update this service
			f.severity = Note
		case m.Rule == kinds.TrustsOldCluster:
			f.severity = unlessPlanned(c)
		}
		if m.Rule != kinds.TrustsOldCluster && m.Rule != kinds.RateLimited { // those have one cause and one fix
			f.scope += m.ID.String()
		}
		f.subject = fmt.Sprint("mistake ", m.Index+1)
		together.add(c.Get(m.ID), f)
	}
	together.report(c)
}

// generatedFields reports the fields that a chart renders differently each time. Only those of Secrets are likely to
// matter, and not the certificates that a chart creates for its own webhook.
func generatedFields(c *checker) {
	for _, it := range c.Items {
		fields := gitops.GeneratedFields(it.Object)
		if len(fields) == 0 {
			continue
		}
		f := finding{
			rule:    "nondeterministic-render",
			message: "{} gets a new value in " + strings.Join(fields[:min(len(fields), 3)], ", ") + " each time it is rendered",
		}
		isValue := func(field string) bool { return !slices.Contains([]string{".crt", ".key", ".pem"}, path.Ext(field)) }
		if !it.Is(index.Secret) || !slices.ContainsFunc(fields, isValue) {
			f.severity = Note
		}
		c.report(it, f)
	}
}

// oldUIDs reports references by UID, which get into Git with an exported object.
func oldUIDs(c *checker) {
	for _, it := range c.Items {
		if it.Is(index.Volume) && it.Text("spec.claimRef.uid") != "" {
			c.report(it, finding{rule: namesOldCluster, subject: "spec.claimRef.uid", fix: "Remove uid and resourceVersion from spec.claimRef.",
				message: "{} has spec.claimRef.uid, so the claim of a new cluster cannot bind it"})
		}
		if it.Text("metadata.ownerReferences.uid") != "" {
			c.report(it, finding{rule: namesOldCluster, subject: "metadata.ownerReferences", fix: "Remove metadata.ownerReferences.",
				message: "{} has the UID of an owner that a new cluster lacks, so its garbage collector deletes the object"})
		}
	}
}

// oldAddresses reports the addresses that a provider generates for each cluster. They can be those of another
// cluster, so only refloat check is sure. Those in the objects of Argo CD nearly always are.
func oldAddresses(c *checker) {
	known := kinds.Collect(func(p *kinds.Product) []kinds.Address { return p.ClusterAddresses })
	together := groups{}
	for _, it := range c.Items {
		if it.Is(index.CRD) || it.ID.Group == index.Application.Group || it.Labels["argocd.argoproj.io/secret-type"] != "" {
			continue
		}
		manifests.EachText(it.Unstructured, func(field func() string, text string) {
			for _, a := range known {
				if strings.Contains(text, a.Domain) && a.Pattern.MatchString(text) {
					together.add(it, finding{rule: namesOldCluster, severity: unlessPlanned(c), subject: a.Is, scope: field(),
						message: fmt.Sprintf("{each} has %s in %s, and each new cluster gets another", a.Is, field()),
						fix:     "If it is that of this cluster, remove it, and let the program look it up."})
				}
			}
		})
	}
	together.report(c)
}
