package lint

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// mayCreate returns what could create the Secret or ConfigMap that a pod or a custom resource lacks, or nil.
func (s *state) mayCreate(r reference) *item {
	gk := r.to.GroupKind()
	fromPods := slices.ContainsFunc(s.inNamespace[r.to.Namespace], func(w *workload) bool { return w.Item == r.from })
	if !fromPods && !r.declared {
		return nil
	}
	if gk != index.Secret && gk != index.ConfigMap {
		return nil
	}
	misspelled := func(it *item) bool {
		numbered := strings.TrimRight(it.ID.Name, "0123456789") == strings.TrimRight(r.to.Name, "0123456789")
		return !numbered && text.Distance(it.ID.Name, r.to.Name) == 1
	}
	if slices.ContainsFunc(s.allIn(r.to.Namespace, gk), misspelled) {
		return nil
	}
	if w := s.creatorBeside(r); w != nil {
		return w.Item
	}
	for _, it := range s.Items {
		if it.ID.Namespace == r.to.Namespace && strings.HasPrefix(r.to.Name, it.ID.Name+"-") && s.hasUnknownOperator(it, r.from) {
			return it
		}
	}
	return nil
}

// certificateName matches the usual names of a Secret with a certificate.
var certificateName = regexp.MustCompile(`cert|tls|webhook|\bca\b`)

// likelyCreates reports whether more than a right or a similar name connects a missing object with what may create it. The
// administrator of a cluster may create anything, and an operator makes its certificates and the ConfigMaps that are named
// after it, but not its credentials.
func (s *state) likelyCreates(by *item, r reference) bool {
	if by.Origin.Unit != r.from.Origin.Unit {
		return false
	}
	if by.Is(index.Job) {
		_, everywhere := s.Creators(manifests.ID{Kind: r.to.Kind})
		return !slices.ContainsFunc(s.Workloads, func(w *workload) bool { return w.Item == by && everywhere[w.Account()] })
	}
	product, _, _ := strings.Cut(r.to.Name, "-")
	ownSettings := r.to.Kind != "Secret" && strings.Contains(by.ID.Name, product)
	return ownSettings || by == r.from || !plainPods(by) || certificateName.MatchString(r.to.Name)
}

// supplier returns a workload, in any namespace, that has the right to create an object and shows that it deals with it; nil if
// there is none. The right alone says little, because many operators may create any Secret or CRD.
func (s *state) supplier(id manifests.ID, sign *regexp.Regexp) *workload {
	named, broad := s.Creators(id)
	for _, w := range s.Workloads {
		allowed := named[w.Account()] || w.ID.Group == index.Job.Group && broad[w.Account()]
		if allowed && !createsNoOthers(w) && s.mentions(w, id, sign) {
			return w
		}
	}
	return nil
}

// mentions reports whether the name, the commands or the ConfigMaps of a workload match a pattern. A workload that cannot
// start without the object does not count.
func (s *state) mentions(w *workload, id manifests.ID, sign *regexp.Regexp) bool {
	texts := []string{w.ID.Name}
	for _, x := range containers(w) {
		texts = append(texts, kinds.CommandLine(x.raw)...)
	}
	for _, r := range s.refs {
		if r.from != w.Item {
			continue
		}
		if r.to == id && !r.optional {
			return false
		}
		if config := s.Get(r.to); config != nil && config.Is(index.ConfigMap) {
			texts = slices.AppendSeq(texts, maps.Values(nested.StringMap(config.Raw, "data")))
		}
	}
	return slices.ContainsFunc(texts, sign.MatchString)
}

// signOf returns what matches a mention of an object: its whole name, or for a class its first word, which usually names
// the product.
func signOf(id manifests.ID) *regexp.Regexp {
	if strings.HasSuffix(id.Kind, "Class") {
		product, _, _ := strings.Cut(id.Name, "-")
		return regexp.MustCompile(`\b` + regexp.QuoteMeta(product) + `\b`)
	}
	return regexp.MustCompile(`(^|[^\w-])` + regexp.QuoteMeta(id.Name) + `($|[^\w-])`)
}

// crdSupplier returns a workload that may create the CRDs of an API group when it runs, or nil.
func (s *state) crdSupplier(group string) *workload {
	first, _, custom := strings.Cut(group, ".")
	if !custom {
		return nil
	}
	project, _, _ := strings.Cut(tool(group), ".")
	words := []string{regexp.QuoteMeta(group), regexp.QuoteMeta(first) + "-crd"}
	if !strings.HasSuffix(project, "k8s") { // the projects of Kubernetes share their domains
		words = append(words, regexp.QuoteMeta(project)+"-")
	}
	return s.supplier(manifests.NewID(index.CRD, "", ""), regexp.MustCompile(`\b(`+strings.Join(words, "|")+`)`))
}

// feedsSecrets reports whether Secrets are made with a credential, such as that of a secret store or an issuer that is in use.
func (s *state) feedsSecrets(credential reference) bool {
	return credential.declared || slices.ContainsFunc(s.refs, func(r reference) bool {
		return r.declared && s.target(r.to) == credential.from && r.from.Facts().Creates != nil
	})
}

// holdsPods reports whether the reference is one of pods that a cluster needs.
func (r reference) holdsPods() bool {
	return plainPods(r.from) && !r.optional && whyNotNeeded(r.from) == ""
}

// manualJob returns a Job with an account of its own that was left out of the Application of a pod that lacks a Secret; the
// zero ID if there is none. A run does not start such a Job, so it counts only where steps outside of Git are assumed.
func manualJob(c *checker, r reference) manifests.ID {
	if c.in.Assume == nil || r.to.GroupKind() != index.Secret {
		return manifests.ID{}
	}
	for _, o := range c.in.Objects {
		leftOut := o.Origin.Unit == r.from.Origin.Unit && o.NeverWritten() && o.GroupKind() == index.Job
		if leftOut && nested.String(o.Object, "spec", "template", "spec", "serviceAccountName") != "" {
			return o.ID()
		}
	}
	return manifests.ID{}
}

// creatorBeside returns a workload of the same namespace or release that has the right to create an object, or nil. Broad
// rights count only for a Job, because tools such as Argo CD have them and create nothing of their own.
func (s *state) creatorBeside(r reference) *workload {
	named, broad := s.Creators(r.to)
	inRelease := s.units[r.from.Origin.Unit].Definition.GroupKind() == index.HelmRelease
	for _, w := range s.Workloads {
		isJob := w.Is(index.Job)
		together := w.Origin.Unit == r.from.Origin.Unit && (inRelease || isJob)
		beside := together || w.ID.Namespace == r.to.Namespace
		allowed := named[w.Account()] || isJob && broad[w.Account()]
		if beside && allowed && !createsNoOthers(w) && runsBefore(w, r.from) {
			return w
		}
	}
	return nil
}

// createsNoOthers reports whether the file of a product lists all that a workload creates.
func createsNoOthers(w *workload) bool {
	return slices.ContainsFunc(kinds.Controllers(), func(op *kinds.Controller) bool { return op.CreatesNoOthers && runs(w, op) })
}

// runsBefore reports whether a workload can run while the pods of an object, which may be the workload itself, wait.
func runsBefore(w *workload, waiting *item) bool {
	if w.Item == waiting {
		return w.Pod["initContainers"] != nil
	}
	later := w.Origin.Unit == waiting.Origin.Unit && inEarlierWave(waiting, w.Item) && !waiting.EffectiveRules().NotAwaited
	return !later && nested.Int(w.Spec, 1, "replicas") > 0
}

// hasUnknownOperator reports whether the CRD of an object comes with a workload other than the given one, and no file of a
// product tells what that creates.
func (s *state) hasUnknownOperator(it, other *item) bool {
	crd, defined := s.Definition(it.ID.GroupKind())
	if !defined || flux.Owns(it.ID.GroupKind()) || it.ID.Group == index.Application.Group {
		return false
	}
	facts := it.Facts()
	applies := func(c kinds.Creation) bool { return len(c.IDs(it.Raw, it.ID.Namespace)) > 0 }
	if facts.NoPods || facts.Harmless || facts.Hosts != "" || slices.ContainsFunc(facts.Creates, applies) {
		return false
	}
	return slices.ContainsFunc(s.Workloads, func(w *workload) bool { return w.Item != other && w.Origin.Unit == crd.By.Origin.Unit })
}
