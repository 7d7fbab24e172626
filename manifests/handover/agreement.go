package handover

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/argocd"
	"github.com/refloat-dev/refloat/manifests/health"
	"github.com/refloat-dev/refloat/manifests/index"
)

const sourceGroup = "source.toolkit.fluxcd.io"

// subject is an object in whose status a tool has to agree: a definition, or a source of Flux.
type subject struct {
	id     manifests.ID
	origin manifests.Origin
	// unit is the name of the unit of a definition.
	unit string
	// commit is the revision that it has to report; "" for any.
	commit string
	// mayBeUnhealthy is true if its unit has an optional object.
	mayBeUnhealthy bool
	// hasWindow is true if a sync window can keep Argo CD from syncing it.
	hasWindow bool
	// generator is the ApplicationSet that creates it, if there is one.
	generator manifests.ID
}

// subjects returns the definitions that the cluster will have, and the sources of Flux. It leaves out optional ones.
func (p Plan) subjects() (all []subject) {
	applied := byID(p.Objects)
	operated := slices.ContainsFunc(p.Objects, func(o manifests.Object) bool { return o.GroupKind() == index.FluxInstance })
	units := map[string]manifests.Unit{}
	for _, u := range p.Order.Units {
		units[u.Name] = u
	}
	withOptional := map[string]bool{}
	for _, o := range p.Objects {
		withOptional[o.Origin.Unit] = withOptional[o.Origin.Unit] || o.EffectiveRules().Optional
		if o.ID().Group == sourceGroup && isAwaited(o) && !nested.Bool(o.Object, "spec", "suspend") {
			all = append(all, subject{id: o.ID(), origin: o.Origin})
		}
	}
	for _, h := range p.handovers() {
		s := subject{id: h.Definition, unit: h.Unit, origin: units[h.Unit].Origin, mayBeUnhealthy: withOptional[h.Unit]}
		s.hasWindow = h.HasWindow
		if h.AtCommit {
			s.commit = p.Commit
		}
		if by := units[h.Unit].Definition; by.GroupKind() == index.ApplicationSet {
			s.generator = by
		}
		definition, isApplied := applied[cmp.Or(s.generator, s.id)]
		byOperator := operated && !isApplied && strings.HasSuffix(s.id.Group, ".toolkit.fluxcd.io")
		if byOperator || isApplied && isAwaited(definition) {
			all = append(all, s)
		}
	}
	return all
}

func isAwaited(o manifests.Object) bool {
	rules := o.EffectiveRules()
	return rules.Write != manifests.WriteNever && !rules.Optional
}

// stance is what a tool says about a subject.
type stance int

const (
	// pending: the tool has not agreed yet.
	pending stance = iota
	// failed: the tool has given up.
	failed
	// unreachable: the tool cannot fetch a source, or may not sync now.
	unreachable
	// blocked: it depends on a source that the tool does not fetch.
	blocked
	// elsewhere: the tool is at another commit, because of a push.
	elsewhere
	agreed
)

// opinion is a stance with its reason.
type opinion struct {
	stance
	// message may quote Secrets.
	message string
	// retry is true if the tool would try again only after an interval, although it may succeed now.
	retry bool
}

// live has the objects of the tools on the cluster.
type live map[manifests.ID]*unstructured.Unstructured

// opinions returns the opinion on each subject.
func (l live) opinions(subjects []subject) []opinion {
	cutOff := l.cutOff()
	all := make([]opinion, len(subjects))
	for i, s := range subjects {
		switch u := l[s.id]; {
		case u == nil:
			all[i] = l.ofMissing(s, len(cutOff) > 0)
		case s.id.GroupKind() == index.Application:
			all[i] = ofApplication(s, u)
		case s.id.Group == sourceGroup:
			all[i] = ofSource(u, cutOff[s.id])
		default:
			all[i] = l.ofFluxDefinition(s, u, cutOff[s.id])
		}
	}
	return all
}

func (l live) ofMissing(s subject, cutOff bool) opinion {
	if s.id.Group != argocd.Group && cutOff {
		return opinion{stance: blocked, message: "Flux has not created it"}
	}
	problem := condition(l[s.generator], "ErrorOccurred")
	if problem.Status != "True" {
		return opinion{message: toolOf(s.id) + " has not created it"}
	}
	return ofArgoError(s.generator.String() + ": " + problem.Message)
}

func ofSource(u *unstructured.Unstructured, cutOff bool) opinion {
	if fetch := condition(u, "FetchFailed"); fetch.Status == "True" {
		return opinion{stance: unreachable, message: "Flux cannot fetch it: " + fetch.Message}
	}
	// A HelmRepository of type oci has no status.
	if u.GetKind() == "HelmRepository" && nested.String(u.Object, "spec", "type") == "oci" {
		return opinion{stance: agreed}
	}
	o := ofReadiness(u)
	if cutOff && o.stance == pending { // a HelmChart
		o.stance = blocked
	}
	return o
}

// waitingReasons are the reasons for which a definition of Flux is not ready because of another object.
var waitingReasons = []string{"ArtifactFailed", "SourceNotReady", "DependencyNotReady", "HealthCheckFailed", "Progressing"}

func (l live) ofFluxDefinition(s subject, u *unstructured.Unstructured, cutOff bool) opinion {
	o := ofReadiness(u)
	reason := condition(u, "Ready").Reason
	switch {
	case o.stance == agreed:
		return atRevision(s, nested.String(u.Object, "status", "lastAppliedRevision"))
	case reason == "HealthCheckFailed" && s.mayBeUnhealthy:
		return atRevision(s, nested.String(u.Object, "status", "lastAttemptedRevision"))
	case reason == "DependencyNotReady" && l.dependenciesAreReady(u):
		o.retry = true
	case cutOff && slices.Contains(waitingReasons, reason):
		o.stance = blocked
	}
	return o
}

// ofReadiness reads the condition Ready of Flux.
func ofReadiness(u *unstructured.Unstructured) opinion {
	ready := condition(u, "Ready")
	switch a := health.Assess(u, health.Environment{}); {
	case ready.Status == "":
		return opinion{message: "Flux has not reported on it; check that its controllers run"}
	case a.Status == health.Healthy && ready.Status == "True":
		return opinion{stance: agreed}
	case a.Status == health.Failed && condition(u, "Stalled").Status == "True": // not so for an earlier generation
		return opinion{stance: failed, message: "Flux has given up: " + ready.Message}
	case ready.Status == "True":
		return opinion{message: "Flux has not finished: " + a.Message}
	}
	return opinion{message: "Flux reports it as not ready: " + ready.Message}
}

func (l live) dependenciesAreReady(u *unstructured.Unstructured) bool {
	return !slices.ContainsFunc(dependenciesOf(u), func(id manifests.ID) bool {
		return l[id] == nil || ofReadiness(l[id]).stance != agreed
	})
}

func ofApplication(s subject, u *unstructured.Unstructured) opinion {
	status := nested.Map(u.Object, "status")
	sync, state := nested.String(status, "sync", "status"), nested.String(status, "health", "status")
	revisions := append(nested.Strings(status, "sync", "revisions"), nested.String(status, "sync", "revision"))
	problem := errorOf(status)
	switch {
	case sync == "":
		return opinion{message: "Argo CD has not compared it; check that its application controller runs"}
	case sync == "Unknown":
		return ofArgoError(cmp.Or(problem, "its sync status is Unknown"))
	case u.Object["operation"] != nil:
		return opinion{message: "Argo CD syncs it: " + nested.String(status, "operationState", "message")}
	case !argocd.SyncsAutomatically(manifests.Object{Unstructured: u}): // it need not be synced
		return atRevision(s, revisions...)
	case sync != "Synced" && s.hasWindow && problem == "":
		return opinion{stance: unreachable, message: "Argo CD reports it as " + sync + ", and a sync window may keep it from syncing"}
	case sync != "Synced":
		return opinion{message: "Argo CD reports it as " + sync + cmp.Or(after(problem), after(outOfSync(status)))}
	case state != "Healthy" && state != "Suspended" && !s.mayBeUnhealthy:
		// Argo CD 3.4.3 once stayed Progressing for minutes after an ApplicationSet among its objects was healthy.
		return opinion{message: "Argo CD reports it as " + cmp.Or(state, "not healthy"), retry: true}
	}
	return atRevision(s, revisions...)
}

// errorOf returns the first error of an Application. The other conditions are warnings.
func errorOf(status map[string]any) string {
	for _, c := range nested.Maps(status, "conditions") {
		if strings.HasSuffix(nested.String(c, "type"), "Error") {
			return nested.String(c, "message")
		}
	}
	return ""
}

func outOfSync(status map[string]any) string {
	for _, r := range nested.Maps(status, "resources") {
		if r["status"] == "OutOfSync" {
			id := manifests.ID{Kind: nested.String(r, "kind"), Namespace: nested.String(r, "namespace"), Name: nested.String(r, "name")}
			return id.String() + " differs; fix it, or add the field to spec.ignoreDifferences"
		}
	}
	return ""
}

func after(detail string) string {
	if detail == "" {
		return ""
	}
	return ": " + detail
}

// notFetched matches the errors of the repo server of Argo CD 3.4 for a repository or a chart that it cannot read.
var notFetched = regexp.MustCompile(`(?i)failed to (list refs|fetch|get index)|error fetching chart|unable to resolve|` +
	`helm dependency build|/index\.yaml`)

// Foreign text: Argo CD has one type of condition for all errors of a comparison.
func ofArgoError(message string) opinion {
	if notFetched.MatchString(message) {
		return opinion{stance: unreachable, message: "Argo CD cannot fetch its source: " + message, retry: true}
	}
	return opinion{message: "Argo CD cannot compare it: " + message, retry: true}
}

// atRevision returns the opinion of a tool that has applied these revisions. Flux puts a branch before the commit.
func atRevision(s subject, revisions ...string) opinion {
	if slices.ContainsFunc(revisions, func(r string) bool { return strings.HasSuffix(r, s.commit) }) {
		return opinion{stance: agreed}
	}
	return opinion{
		stance:  elsewhere,
		message: fmt.Sprintf("%s is at %.80s, not at commit %.12s", toolOf(s.id), cmp.Or(revisions...), s.commit),
	}
}

// condition is empty if the object or its condition does not exist.
func condition(u *unstructured.Unstructured, name string) nested.Condition {
	if u == nil {
		return nested.Condition{}
	}
	return nested.ConditionIn(nested.Map(u.Object, "status"), name)
}

func toolOf(id manifests.ID) string {
	if id.Group == argocd.Group {
		return "Argo CD"
	}
	return "Flux"
}
