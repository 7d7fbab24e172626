package template

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/nested"
)

// etcd is an external etcd that a kubeadm control plane uses.
type etcd struct {
	endpoints []string // sorted
	prefix    string   // of the keys; empty for the default
}

func (e etcd) String() string {
	s := strings.Join(e.endpoints, ", ")
	if e.prefix != "" {
		s += " under " + e.prefix
	}
	return s
}

// etcdOf returns the external etcd of an object of any kind, or nil.
func etcdOf(in any) *etcd {
	for _, fields := range nested.AllMaps(in) {
		config := nested.Map(fields, "clusterConfiguration")
		if endpoints, _, _ := unstructured.NestedStringSlice(config, "etcd", "external", "endpoints"); len(endpoints) > 0 {
			slices.Sort(endpoints)
			return &etcd{endpoints: endpoints, prefix: etcdPrefix(config)}
		}
	}
	return nil
}

// etcdPrefix returns the etcd-prefix argument of the API server. The arguments are a list, or a map
// before v1beta2.
func etcdPrefix(config map[string]any) string {
	for _, arg := range arguments(nested.Field(config, "apiServer", "extraArgs")) {
		if arg[0] == "etcd-prefix" {
			return arg[1]
		}
	}
	return ""
}

// StartsEmpty returns an InputError if the new cluster would find the data of the old one in a database or on a claim.
func (m *Manifests) StartsEmpty(read ReadLive) error {
	return cmp.Or(m.etcdStays(read), m.datastoreStays(read), m.claimsStay(read))
}

// etcdStays returns an error if the new cluster would use the same external etcd and prefix as the
// old one. It would then start with all objects of the old cluster.
func (m *Manifests) etcdStays(read ReadLive) error {
	for _, src := range m.Others {
		wanted := etcdOf(src.Object.Object)
		if wanted == nil {
			continue
		}
		live, err := read([]Source{src})
		if err != nil {
			return err
		}
		same := func(old Source) bool {
			used := etcdOf(old.Object.Object)
			return used != nil && used.String() == wanted.String()
		}
		if slices.ContainsFunc(live, same) {
			return src.Errorf("uses an external etcd (%s), which keeps the data of the old cluster after a deletion. "+
				"Use an empty etcd or another etcd-prefix for the new cluster", wanted)
		}
	}
	return nil
}

const deleteClaims = "set autoDeletePVCs to true for its etcd"

// keepsClaims reports whether a hosted control plane has its etcd on claims that outlive it, which is the default of k0smotron 2.1.
func keepsClaims(src Source) bool {
	if !strings.HasPrefix(src.Object.GetKind(), "K0smotronControlPlane") || src.Object.Object["spec"] == nil {
		return false
	}
	for n := range walk("", src.Object.Object) {
		deletes := strings.HasSuffix(n.path, "etcd.autoDeletePVCs") && n.value == true
		usesKine := strings.Contains(strings.ToLower(n.path), "datasource") && text(n.value) != ""
		if deletes || usesKine {
			return false
		}
	}
	return true
}

// claimsStay returns an error if the new cluster would find the claims of the old one's etcd.
func (m *Manifests) claimsStay(read ReadLive) error {
	for _, src := range m.Others {
		if !strings.HasPrefix(src.Object.GetKind(), "K0smotron") {
			continue
		}
		live, err := read([]Source{src})
		if err != nil || slices.ContainsFunc(live, keepsClaims) {
			return cmp.Or(err, src.Errorf("keeps the claims of its etcd after a deletion, so a new cluster would start with the old data "+
				"and another CA; %s, in Git and in the live object", deleteClaims))
		}
	}
	return nil
}
