package controlplane

import (
	"errors"
	"net"
	"os"
	"path/filepath"
	"time"

	"github.com/refloat-dev/refloat/providers/local/cgroup"
)

const (
	// RouterIP is the address at which nodes with containers and their pods reach the API server.
	RouterIP = "10.245.0.1"
	// NodesSocket is where the API server sends HTTP CONNECT requests for kubelets and pods. It is
	// relative to the directory of the control plane.
	NodesSocket = "nodes.sock"

	egressFile   = "egress.yaml"
	egressConfig = `apiVersion: apiserver.k8s.io/v1beta1
kind: EgressSelectorConfiguration
egressSelections:
- name: cluster
  connection: {proxyProtocol: HTTPConnect, transport: {uds: {udsName: ` + NodesSocket + `}}}
`
)

// nodeArguments let the API server and the nodes of the role Containers reach each other.
var nodeArguments = []string{
	"--advertise-address=" + RouterIP, "--egress-selector-config-file=" + egressFile,
	// The socket leads to the addresses of pods, not to those of Services.
	"--enable-aggregator-routing=true",
	"--kubelet-preferred-address-types=InternalIP", "--kubelet-certificate-authority=pki/ca.crt",
	"--kubelet-client-certificate=pki/kubelet-client.crt", "--kubelet-client-key=pki/kubelet-client.key",
}

// NodeDir returns the directory of a node of the control plane in dir.
func NodeDir(dir, id string) string { return filepath.Join(dir, nodes, id) }

// VolumesDir returns the directory with the persistent volumes of the control plane in dir.
func VolumesDir(dir string) string { return filepath.Join(dir, "volumes") }

// removeGroups removes the control groups that killed nodes left.
func removeGroups(dir string) error {
	entries, _ := os.ReadDir(NodeDir(dir, "")) // only the role Containers has it
	var failed []error
	for _, e := range entries {
		failed = append(failed, cgroup.Remove(NodeDir(dir, e.Name())))
	}
	return errors.Join(failed...)
}

// Identity has the address and the CA keys of a control plane.
type Identity struct {
	Name        string
	Endpoint    Endpoint
	Authorities *Authorities
	// Services is the range of their IPv4 addresses.
	Services string
}

// ReadIdentity returns the identity of the control plane in dir.
func ReadIdentity(dir string) (Identity, error) {
	s, err := readState(dir)
	if err != nil {
		return Identity{}, err
	}
	a, err := ReadAuthorities(dir)
	return Identity{Name: s.Name, Endpoint: s.Endpoint, Authorities: a, Services: s.Services}, err
}

// NodeCredentials returns the certificates and kubeconfigs for the programs of a node, by file name.
func (i Identity) NodeCredentials(node, ip string, now time.Time) (map[string][]byte, error) {
	server, err := i.Authorities.serverPair(node, []string{node}, []net.IP{net.ParseIP(ip)}, now)
	files := map[string][]byte{"ca.crt": i.Authorities.CA.Cert, "kubelet.crt": server.Cert, "kubelet.key": server.Key}
	for name, user := range map[string]User{
		"kubelet":    {Name: "system:node:" + node, Groups: []string{"system:nodes"}},
		"kube-proxy": {Name: "system:kube-proxy"},
		// No default role has what CoreDNS reads, and a new one would be an object that is in no repository.
		"coredns": {Name: "coredns", Groups: Admin.Groups},
	} {
		if err == nil {
			files[name+".conf"], err = KubeconfigFor(i.Authorities, i.Name, i.Endpoint, user, now)
		}
	}
	return files, err
}
