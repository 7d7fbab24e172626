package drain

import (
	"cmp"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// Kinds of entries in the ledger.
const (
	LoadBalancer = "LoadBalancer"
	Volume       = "Volume"
	DNSName      = string(kinds.DNSName)
)

// Entry is one external resource of the cluster.
type Entry struct {
	// Kind is LoadBalancer, Volume, DNSName, or a kinds.ExternalType.
	Kind string
	// ID is the external ID: an address, a volume handle or a name. If the object does not show it,
	// it is the object's name.
	ID string
	// Object represents the resource in the cluster.
	Object string
	// Kept is true when the resource remains by its own policy.
	Kept bool
	// Why is why the resource remains, by its own policy or because the drain skips it.
	Why string
}

// held is an object with external addresses.
type held struct {
	Ref
	meta      metav1.Object
	addresses []string
	// names are requested from a controller for DNS. hosts are published only if one runs.
	names, hosts []string
}

// addresses returns the Services with an address or a name outside, the Ingresses and the Gateways.
func addresses(c Contents) []held {
	var out []held
	exposing := kinds.Collect(func(p *kinds.Product) []string { return p.ExposingAnnotations })
	for i := range c.Services {
		s := &c.Services[i]
		h := held{Ref: refTo(kindService, s), meta: s, names: kinds.AnnotatedHosts(s.GetAnnotations())}
		for _, at := range s.Status.LoadBalancer.Ingress {
			h.addresses = append(h.addresses, cmp.Or(at.Hostname, at.IP))
		}
		exposed := slices.ContainsFunc(exposing, func(key string) bool { return cmp.Or(s.Annotations[key], "false") != "false" })
		pending := s.Spec.Type == corev1.ServiceTypeLoadBalancer && len(h.addresses) == 0
		if exposed || pending {
			h.addresses = append(h.addresses, h.String()) // the object does not show it
		}
		if len(h.addresses)+len(h.names) > 0 {
			out = append(out, h)
		}
	}
	for i := range c.Ingresses {
		s := &c.Ingresses[i]
		h := held{Ref: refTo(kindIngress, s), meta: s, names: kinds.AnnotatedHosts(s.GetAnnotations())}
		for _, at := range s.Status.LoadBalancer.Ingress {
			h.addresses = append(h.addresses, cmp.Or(at.Hostname, at.IP))
		}
		for _, rule := range s.Spec.Rules {
			h.hosts = append(h.hosts, rule.Host)
		}
		out = append(out, h)
	}
	for i := range c.Gateways {
		s := &c.Gateways[i]
		out = append(out, held{
			Ref:       refTo(kindGateway, s),
			meta:      s,
			addresses: values(s, "status", "addresses", "value"),
			names:     kinds.AnnotatedHosts(s.GetAnnotations()),
			hosts:     append(values(s, "spec", "listeners", "hostname"), c.routed[s.GetNamespace()+"/"+s.GetName()]...),
		})
	}
	return out
}

func values(u *unstructured.Unstructured, section, list, field string) []string {
	var out []string
	for _, item := range nested.Maps(u.Object, section, list) {
		if s, ok := item[field].(string); ok {
			out = append(out, s)
		}
	}
	return out
}

// provisioner is the annotation with which Kubernetes asks a driver for the volume of a claim.
const provisioner = "volume.kubernetes.io/storage-provisioner"

// Ledger returns the external resources of the cluster, sorted, including those that a drain would
// leave, and those that are still being provisioned.
func Ledger(c Contents, newest time.Time, m Mandate) []Entry {
	out := entries(c, newest, m)
	add := func(kind string, object Ref, kept bool, ids ...string) {
		for _, id := range ids {
			if id != "" {
				out = append(out, Entry{Kind: kind, ID: id, Object: object.String(), Kept: kept})
			}
		}
	}
	published := len(publishers(c)) > 0
	for _, h := range addresses(c) {
		add(LoadBalancer, h.Ref, false, h.addresses...)
		if add(DNSName, h.Ref, false, h.names...); published {
			add(DNSName, h.Ref, false, h.hosts...)
		}
	}
	for i := range c.Volumes {
		v := &c.Volumes[i]
		add(Volume, refTo(kindVolume, v), v.Spec.PersistentVolumeReclaimPolicy != corev1.PersistentVolumeReclaimDelete, handle(v))
	}
	for i := range c.Claims {
		claim := &c.Claims[i]
		recent := !newest.IsZero() && claim.CreationTimestamp.After(newest) // an older one is stuck
		if recent && claim.Spec.VolumeName == "" && claim.Annotations[provisioner] != "" {
			add(Volume, refTo(kindClaim, claim), false, "for "+refTo(kindClaim, claim).String())
		}
	}
	slices.SortFunc(out, func(a, b Entry) int {
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.ID, b.ID), cmp.Compare(a.Object, b.Object))
	})
	return slices.Compact(out)
}

// handle returns the external ID of a volume; empty for one on a node, which is deleted with the
// node.
func handle(v *corev1.PersistentVolume) string {
	s := v.Spec.PersistentVolumeSource
	switch {
	case s.CSI != nil:
		return s.CSI.Driver + " " + s.CSI.VolumeHandle
	case s.NFS != nil:
		return "nfs " + s.NFS.Server + ":" + s.NFS.Path
	case s.AWSElasticBlockStore != nil:
		return "aws " + s.AWSElasticBlockStore.VolumeID
	case s.GCEPersistentDisk != nil:
		return "gce " + s.GCEPersistentDisk.PDName
	case s.AzureDisk != nil:
		return "azure " + s.AzureDisk.DataDiskURI
	case s.VsphereVolume != nil:
		return "vsphere " + s.VsphereVolume.VolumePath
	}
	return ""
}

// Newest returns the latest creation time of the objects to delete, by the cluster's clock. A drain
// ignores newer objects.
func Newest(c Contents) time.Time {
	var newest time.Time
	later := func(o metav1.Object) {
		if at := o.GetCreationTimestamp().Time; at.After(newest) {
			newest = at
		}
	}
	for _, h := range addresses(c) {
		later(h.meta)
	}
	for _, claim := range disposable(c) {
		later(claim)
	}
	for i := range c.externals {
		if t := &c.externals[i]; t.created.After(newest) && (t.kind.Composes || t.kind.Type != kinds.Machine) {
			newest = t.created
		}
	}
	return newest
}
