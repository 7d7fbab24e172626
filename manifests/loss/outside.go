package loss

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// caveatOfDriver returns why the data of a CSI driver may be deleted with the cluster. It is empty if
// the data is kept.
func caveatOfDriver(driver string) string {
	if slices.Contains(kinds.Collect(func(p *kinds.Product) []string { return p.ExternalDrivers }), driver) {
		return ""
	}
	return "driver " + driver + " may store the data in the cluster (if not, add it to externalDrivers in a file of " + kinds.Env + ")"
}

// caveatOfCSI does the same for a CSI volume.
func (j *judge) caveatOfCSI(pv *unstructured.Unstructured, driver string) string {
	if p := kinds.Find(func(p *kinds.Product) bool { return p.FileServerDrivers[driver] != "" }); p != nil {
		if server := nested.String(pv.Object, "spec", "csi", "volumeAttributes", p.FileServerDrivers[driver]); server != "" {
			return j.caveatOfServer(server)
		}
	}
	return caveatOfDriver(driver)
}

// caveatOfServer returns a reason if the cluster serves the volume. SMB addresses
// have the form //server/share.
func (j *judge) caveatOfServer(address string) string {
	host, _, _ := strings.Cut(strings.TrimLeft(address, "/"), "/")
	if j.serves(host) {
		return "it is served by the cluster (" + host + "), which is deleted too"
	}
	return ""
}

// serves reports whether a host is in the cluster.
func (j *judge) serves(host string) bool {
	_, served := j.hosts.Serving(host)
	return served || strings.Contains(host+".", ".svc.")
}
