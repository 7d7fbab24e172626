package drill

import (
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	made "github.com/refloat-dev/refloat/manifests/kinds/generated"
	workloads "github.com/refloat-dev/refloat/manifests/kinds/workload"
)

// NodesRule is the rule of the changes that let a pod run on nodes that it does not select.
const NodesRule = "Nodes"

// recordDemand records that an object no longer requires something of its node.
func (t *triage) recordDemand(i int, demand, why string) {
	t.record(i, NodesRule, "does not require "+demand, why)
	t.changes[i][len(t.changes[i])-1].Demand = demand
}

// withoutNodePools lets pods run on any node if they or their volumes ask for node labels that the drill does not have.
func (t *triage) withoutNodePools() {
	missing, why := t.missingLabels()
	if missing == nil {
		return
	}
	for _, w := range t.pods {
		if w.treatment == stopped || w.id.Kind == "DaemonSet" || t.o.Keeps(w.id) && !t.o.OtherNodes {
			continue
		}
		if removed := unselect(t.editPod(w), missing); len(removed) > 0 {
			t.recordDemand(w.at, "the node label "+strings.Join(removed, ", "), why)
		}
	}
	for i, o := range t.objects {
		if !t.o.OtherNodes || t.gone[i] || o.GetKind() != "PersistentVolume" {
			continue
		}
		if removed := matchAll(nested.Map(t.edit(i), "spec", "nodeAffinity", "required"), missing); len(removed) > 0 {
			t.recordDemand(i, "the node label "+strings.Join(text.Distinct(removed), ", "), why)
		}
	}
}

// withoutDevices lets pods run on other nodes, which have no extended resources such as GPUs. The name of such a resource
// has a domain.
func (t *triage) withoutDevices() {
	for _, w := range t.pods {
		if !t.o.OtherNodes || w.treatment == stopped {
			continue
		}
		for _, c := range workloads.Containers(t.editPod(w)) {
			limits, requests := nested.Map(c, "resources", "limits"), nested.Map(c, "resources", "requests")
			for name := range sortedmap.All(limits) { // a request for one needs a limit
				if strings.Contains(name, "/") {
					delete(limits, name)
					delete(requests, name)
					t.recordDemand(w.at, name, "the sandbox has other nodes than the cluster")
				}
			}
		}
	}
}

// StorageClassRule is the rule of the changes that give a claim the default class.
const StorageClassRule = "StorageClass"

// withoutStorageClasses gives claims the default class of other nodes, if theirs is not in the manifests.
func withoutStorageClasses(d *draft) {
	if !d.o.OtherNodes {
		return
	}
	defined := map[string]bool{"": true}
	for i, o := range d.objects {
		if o.GetKind() == "StorageClass" {
			defined[o.GetName()] = true
		} else if o.GetKind() == "PersistentVolume" && !d.gone[i] {
			defined[nested.String(o.Object, "spec", "storageClassName")] = true
		}
	}
	for i, o := range d.objects {
		if d.gone[i] || o.GetKind() != "PersistentVolumeClaim" && o.GetKind() != "StatefulSet" {
			continue
		}
		for _, claim := range append(nested.Maps(d.edit(i), "spec", "volumeClaimTemplates"), d.edit(i)) {
			if class := nested.String(claim, "spec", "storageClassName"); !defined[class] {
				delete(nested.Map(claim, "spec"), "storageClassName")
				d.record(i, StorageClassRule, "uses the default StorageClass in place of "+class, "the sandbox does not have that one")
			}
		}
	}
}

// missingLabels returns a test for the node labels that the drill does not have, and the reason.
// The test is nil if it has them all.
func (t *triage) missingLabels() (missing func(key string) bool, why string) {
	if t.o.OtherNodes {
		notPlatform := func(key string) bool { return key != corev1.LabelOSStable && key != corev1.LabelArchStable }
		return notPlatform, "the sandbox has other nodes than the cluster"
	}
	if t.stoppedControllers["Karpenter"] == nil {
		return nil, ""
	}
	labels := map[string]any{}
	for _, o := range t.objects {
		if o.ID().Group == "karpenter.sh" {
			maps.Copy(labels, nested.Map(o.Object, "spec", "template", "metadata", "labels"))
		}
	}
	ofKarpenter := func(key string) bool { return strings.HasPrefix(key, "karpenter.") || labels[key] != nil }
	return ofKarpenter, "Karpenter is stopped, so no node gets it"
}

// unselect removes the requirements of a pod for some node labels, and returns these labels.
func unselect(pod map[string]any, matches func(key string) bool) []string {
	removed := matchAll(nested.Map(pod, "affinity", "nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution"), matches)
	for key := range nested.Map(pod, "nodeSelector") {
		if matches(key) {
			delete(nested.Map(pod, "nodeSelector"), key)
			removed = append(removed, key)
		}
	}
	slices.Sort(removed)
	return slices.Compact(removed)
}

// matchAll removes the requirements of a NodeSelector for some node labels. It returns the label of each, so one can repeat.
func matchAll(selector map[string]any, matches func(key string) bool) (removed []string) {
	for _, term := range nested.Maps(selector, "nodeSelectorTerms") {
		for _, e := range nested.Maps(term, "matchExpressions") {
			if key := nested.String(e, "key"); matches(key) && e["operator"] != "NotIn" && e["operator"] != "DoesNotExist" {
				// A term without expressions would match no node, so this one matches all.
				e["key"], e["operator"] = keys.LabelDrill, "DoesNotExist"
				delete(e, "values")
				removed = append(removed, key)
			}
		}
	}
	return removed
}

// withoutRestores gives empty volumes to the claims that VolSync would fill, unless the plan keeps the
// ReplicationDestination.
func withoutRestores(d *draft) {
	const group = "volsync.backube"
	const why = "a drill cannot reach the backup; " +
		"to restore it, keep the ReplicationDestination in spec.drill.overrides and add the store to spec.drill.egress"
	for i, o := range d.objects {
		ref := nested.Map(o.Object, "spec", "dataSourceRef")
		from := manifests.ID{
			Group:     nested.String(ref, "apiGroup"),
			Kind:      nested.String(ref, "kind"),
			Namespace: o.GetNamespace(),
			Name:      nested.String(ref, "name"),
		}
		if from.Group != group || !d.mine(i) || d.o.Keeps(from) {
			continue
		}
		d.drop(i, "spec", "dataSourceRef")
		d.drop(i, "spec", "dataSource")
		d.record(i, "Storage", "gets an empty volume", why)
		if at, exists := d.given.Position(from); exists && d.mine(at) && d.set(at, true, "spec", "paused") {
			d.rules(at).HealthIgnored = true
			d.record(at, "Storage", "is paused", "its claim gets an empty volume")
		}
	}
}

// withoutFlux records the units that are left to Flux, which is suspended, and omits the objects whose
// CRDs they install.
func withoutFlux(d *draft, units []manifests.Unit) {
	untested := map[manifests.ID]bool{}
	for _, u := range units {
		if i, exists := d.given.Position(u.Definition); exists && u.Delegated() && !d.o.Keeps(u.Definition) {
			untested[u.Definition] = true
			d.record(i, "GitOps", "is not tested",
				"only Flux can render it; to test it, add "+u.Input.String()+" to spec.bootstrapSecrets of the plan")
		}
	}
	if len(untested) == 0 {
		return
	}
	all := made.Of(d.objects, units)
	for i, o := range d.objects {
		gk := o.GroupKind()
		defined := d.given.HasCRD(gk)
		by, _ := all.Installer(gk.Group)
		installerUntested := untested[by] || by.Kind == "FluxInstance" && untested[o.ID()]
		if installerUntested && !defined && builtin.Lookup(gk) == nil && d.mine(i) {
			d.omit(i, "GitOps", by.String()+" installs its CRD and is suspended")
		}
	}
}
