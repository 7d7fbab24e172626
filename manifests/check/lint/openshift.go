package lint

import (
	"fmt"
	"slices"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds/openshift"
)

// subscriptions finds reasons why OLM would not install an operator on a new OpenShift cluster.
func subscriptions(c *checker) {
	if !openshift.Declared(c.known) {
		return
	}
	for _, it := range c.OfKind(openshift.Subscription) {
		operatorGroup(c, it)
		if catalog := openshift.CatalogOf(it.Unstructured); c.Get(catalog) == nil && !openshift.DefaultCatalog(catalog) {
			c.report(it, finding{rule: "missing-catalog", subject: catalog.String(), by: c.brings(catalog.Namespace),
				message: fmt.Sprintf("{} uses %s, which is missing", catalog)})
		}
		manualApproval(c, it)
	}
}

// manualApproval also checks the other Subscriptions in the namespace, because they share one InstallPlan.
func manualApproval(c *checker, it *item) {
	all := c.allIn(it.ID.Namespace, openshift.Subscription)
	at := slices.IndexFunc(all, func(s *item) bool { return openshift.Manual(s.Unstructured) })
	if at < 0 || openshift.StartingVersion(it.Unstructured) != "" {
		return
	}
	switch manual := all[at]; {
	case slices.ContainsFunc(c.OfKind(index.Job), func(job *item) bool { return openshift.Approves(job.Unstructured, manual.Unstructured) }):
	case openshift.Manual(it.Unstructured):
		c.report(it, finding{rule: "manual-install-plan", message: "{} has installPlanApproval: Manual and no startingCSV"})
	default:
		c.report(it, finding{
			rule:    "manual-install-plan",
			message: fmt.Sprintf("{} has no startingCSV, and %s makes approval manual in its namespace", manual.ID),
		})
	}
}

func operatorGroup(c *checker, subscription *item) {
	ns, count := subscription.ID.Namespace, 0
	for _, group := range c.allIn(ns, openshift.OperatorGroup) {
		if ns != openshift.Operators || group.ID.Name != "global-operators" {
			count++
		}
	}
	if ns == openshift.Operators {
		count++ // global-operators
	}
	switch {
	case ns == "":
	case count > 1:
		c.report(subscription, finding{
			rule:    "operator-group",
			subject: ns,
			message: fmt.Sprintf("namespace %s of {} has %d OperatorGroups", ns, count),
		})
	case count == 0 && !openshift.Namespace(ns): // some of these have their own
		c.report(subscription, finding{
			rule:    "operator-group",
			subject: ns,
			by:      c.brings(ns),
			message: fmt.Sprintf("namespace %s of {} has no OperatorGroup", ns),
		})
	}
}

// subscribed reports whether OLM installs the CRDs of an API group.
func (s *state) subscribed(group string) bool {
	by := s.installer(group)
	return by != nil && openshift.Installs(by.ID.GroupKind())
}

// givenNamespace reports whether OpenShift or an operator creates a namespace.
func (s *state) givenNamespace(name string) bool {
	_, made := s.produced.NamespaceMaker(name)
	return made || s.Find(openshift.Project, "", name) != nil || openshift.Declared(s.known) && openshift.Namespace(name)
}

// givenAccount reports whether an object is a ServiceAccount that OpenShift creates in every namespace.
func (s *state) givenAccount(id manifests.ID) bool {
	return openshift.Declared(s.known) && id.GroupKind() == index.ServiceAccount && (id.Name == "builder" || id.Name == "deployer")
}

// mayComeWithOpenShift reports whether OpenShift or an operator from OLM could create an object.
// The repository does not show their objects.
func (s *state) mayComeWithOpenShift(id manifests.ID) bool {
	if !openshift.Declared(s.known) {
		return false
	}
	switch id.GroupKind() {
	case index.ClusterRole, index.PriorityClass, index.StorageClass, index.IngressClass, index.RuntimeClass:
		return true
	case index.Role, index.ServiceAccount, index.ConfigMap:
		_, made := s.produced.NamespaceMaker(id.Namespace)
		return made || openshift.Namespace(id.Namespace) || s.allIn(id.Namespace, openshift.Subscription) != nil
	case index.Secret:
		operand := func(it *item) bool {
			return it.ID.Namespace == id.Namespace && s.installedLater(it.ID.GroupKind()) && s.subscribed(it.ID.Group)
		}
		return id.Namespace == "openshift-config" && id.Name == "pull-secret" || slices.ContainsFunc(s.Items, operand)
	}
	return false
}
