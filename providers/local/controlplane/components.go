package controlplane

import (
	"crypto/sha256"
	"encoding/hex"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"

	"github.com/refloat-dev/refloat/providers/local/process"
)

// Names of the components and their processes.
const (
	etcd              = "etcd"
	apiServer         = "kube-apiserver"
	controllerManager = "kube-controller-manager"
	scheduler         = "kube-scheduler"
	kwok              = "kwok"
	nodes             = "nodes"
)

// ServiceRange has the addresses of the Services of a cluster without Options.ServiceRanges.
const ServiceRange = "10.96.0.0/16"

const (
	loopback = "127.0.0.1"

	// etcdSocket is relative to the directory of the control plane, in which etcd and the API
	// server run. The path of a socket can have at most 107 bytes. etcd requires the format
	// host:port, also for sockets.
	etcdSocket = "etcd:1"
	peerSocket = "etcd-peer:1"

	auditPolicyFile = "audit-policy.yaml"
	kwokConfigFile  = "kwok.yaml"
)

// managementControllers are the controllers that Cluster API needs: for garbage collection, the
// deletion of namespaces, and service accounts.
const managementControllers = "garbage-collector-controller,namespace-controller," +
	"serviceaccount-controller,serviceaccount-token-controller,clusterrole-aggregation-controller"

// componentsOf lists the components of a role, dependencies first.
func componentsOf(r Role) []string {
	switch r {
	case Management:
		return []string{etcd, apiServer, controllerManager}
	case Bare:
		return []string{etcd, apiServer}
	case Containers: // kwok gives load balancers their addresses
		return []string{etcd, apiServer, controllerManager, scheduler, kwok, nodes}
	}
	return []string{etcd, apiServer, controllerManager, scheduler, kwok}
}

// specs builds the process specs of the components.
type specs struct {
	options  Options
	endpoint Endpoint
	// certificates is a digest of the files in the pki directory.
	certificates string
}

func (s specs) of(name string) process.Spec {
	if name == nodes {
		spec := s.options.Nodes
		spec.Name, spec.Inputs = nodes, spec.Inputs+s.certificates
		return spec
	}
	spec := process.Spec{
		Name: name,
		Path: s.options.Binaries.Component(name),
		Env: []string{
			"PATH=/usr/bin:/bin",
			// kwok reads a configuration from the home directory, if there is one.
			"HOME=" + s.options.Dir,
		},
		Inputs: s.certificates,
	}
	if s.options.GOGC > 0 {
		spec.Env = append(spec.Env, "GOGC="+strconv.Itoa(s.options.GOGC))
	} else if own := os.Getenv("GOGC"); own != "" {
		spec.Env = append(spec.Env, "GOGC="+own)
	}
	var args []string
	switch name {
	case etcd:
		args = s.etcd()
		spec.Inputs = ""
		if runtime.GOARCH != "amd64" && runtime.GOARCH != "arm64" {
			spec.Env = append(spec.Env, "ETCD_UNSUPPORTED_ARCH="+runtime.GOARCH)
		}
	case apiServer:
		args = s.apiServer()
		spec.Inputs += digest(s.options.AuditPolicy)
	case controllerManager:
		args = s.controllerManager()
	case scheduler:
		args = s.scheduler()
	case kwok:
		args = s.kwok()
		spec.Path = s.options.Binaries.Kwok
		spec.Inputs += digest(kwokConfig())
	}
	spec.Args = append([]string{name}, args...)
	return spec
}

func (s specs) etcd() []string {
	client, peer := "unix://"+etcdSocket, "unix://"+peerSocket
	args := []string{
		"--name=plane", "--data-dir=etcd-data",
		"--listen-client-urls=" + client, "--advertise-client-urls=" + client,
		"--listen-peer-urls=" + peer, "--initial-advertise-peer-urls=" + peer,
		"--initial-cluster=plane=" + peer,
		"--quota-backend-bytes=" + strconv.Itoa(4<<30),
		// The single member elects itself after one to two times this timeout. The default is a
		// second.
		"--heartbeat-interval=20", "--election-timeout=100",
		"--log-level=warn",
	}
	// The API server needs these notifications for consistent lists from its cache.
	if s.options.Binaries.OldEtcd {
		args = append(args, "--experimental-watch-progress-notify-interval=5s", "--logger=zap")
	} else {
		args = append(args, "--watch-progress-notify-interval=5s")
	}
	if s.options.Role != Management {
		args = append(args, "--unsafe-no-fsync")
	}
	return args
}

func (s specs) apiServer() []string {
	args := []string{
		"--etcd-servers=unix://" + etcdSocket,
		"--bind-address=" + loopback, "--secure-port=" + strconv.Itoa(s.endpoint.Port),
		"--service-cluster-ip-range=" + strings.Join(s.options.ServiceRanges, ","),
		"--authorization-mode=Node,RBAC", "--enable-admission-plugins=NodeRestriction",
		"--allow-privileged=true", "--profiling=false",
		"--tls-cert-file=pki/apiserver.crt", "--tls-private-key-file=pki/apiserver.key",
		"--cert-dir=pki", "--client-ca-file=pki/ca.crt",
		"--service-account-issuer=https://kubernetes.default.svc.cluster.local",
		"--service-account-key-file=pki/sa.pub", "--service-account-signing-key-file=pki/sa.key",
		"--requestheader-client-ca-file=pki/front-proxy-ca.crt",
		"--requestheader-allowed-names=" + frontProxyName,
		"--requestheader-extra-headers-prefix=X-Remote-Extra-",
		"--requestheader-group-headers=X-Remote-Group", "--requestheader-username-headers=X-Remote-User",
		"--proxy-client-cert-file=pki/front-proxy-client.crt",
		"--proxy-client-key-file=pki/front-proxy-client.key",
	}
	if s.options.Role == Containers {
		args = append(args, nodeArguments...)
	} else { // an Endpoints object cannot contain a loopback address
		args = append(args, "--advertise-address="+loopback, "--endpoint-reconciler-type=none")
	}
	if s.options.Binaries.OldEtcd {
		// Before 3.4.31, etcd cannot be asked for its progress. The API server then lists from etcd, but
		// with this feature it would refuse watches that start with the current state.
		args = append(args, "--feature-gates=WatchList=false")
	}
	if len(s.options.AuditPolicy) > 0 {
		args = append(args,
			"--audit-policy-file="+auditPolicyFile, "--audit-log-path=log/audit.log",
			"--audit-log-maxsize=100", "--audit-log-maxbackup=3", "--audit-log-mode=blocking")
	}
	return args
}

func (s specs) controllerManager() []string {
	args := []string{
		"--kubeconfig=pki/" + controllerManager + ".conf",
		"--leader-elect=false", "--profiling=false", "--secure-port=0",
		"--cluster-name=" + s.options.Name,
		"--root-ca-file=pki/ca.crt", "--service-account-private-key-file=pki/sa.key",
		// The client's default rate limits would slow down large applies. The API server has its
		// own limits.
		"--kube-api-qps=5000", "--kube-api-burst=10000",
	}
	if s.options.Role == Management {
		return append(args, "--controllers="+managementControllers)
	}
	return append(args, "--cluster-signing-cert-file=pki/ca.crt", "--cluster-signing-key-file=pki/ca.key")
}

func (s specs) scheduler() []string {
	return []string{
		"--kubeconfig=pki/" + scheduler + ".conf",
		"--leader-elect=false", "--profiling=false", "--secure-port=0",
		"--kube-api-qps=5000", "--kube-api-burst=10000",
	}
}

func (s specs) kwok() []string {
	return []string{
		"--kubeconfig=" + NodesKubeconfig(s.options.Dir),
		"--config=" + filepath.Join(s.options.Dir, kwokConfigFile),
	}
}

func digest(parts ...[]byte) string {
	h := sha256.New()
	for _, p := range parts {
		h.Write([]byte(strconv.Itoa(len(p)) + ":"))
		h.Write(p)
	}
	return hex.EncodeToString(h.Sum(nil))
}
