package controlplane

import (
	"errors"
	"fmt"
	"io/fs"
	"net/netip"
	"path/filepath"
	"reflect"
	"time"

	"github.com/refloat-dev/refloat/providers/local/process"
)

const (
	frontProxyName  = "front-proxy-client"
	authoritiesFile = "authorities.json"
	// renewBefore is the remaining lifetime at which the next start renews a certificate.
	renewBefore = 60 * 24 * time.Hour
)

// leavesForm must change when the output of issue changes, so that existing control planes get new
// certificates.
const leavesForm = "3"

// Identities of the components. kwok acts for every kubelet, so it needs administrator rights. A
// separate role would be an object in the cluster that is in no repository. The controllers share
// one identity, because creating forty service accounts with tokens takes as long as the rest of
// the start.
var (
	controllerManagerUser = User{Name: "system:kube-controller-manager", Groups: Admin.Groups}
	schedulerUser         = User{Name: "system:kube-scheduler", Groups: Admin.Groups}
	kwokUser              = User{Name: "kwok", Groups: Admin.Groups}
)

// pki is the directory with the keys and certificates of a control plane. Components get paths
// relative to the directory of the control plane.
type pki struct {
	dir string
	// serviceIP is the address of the Service kubernetes. Only issue needs it.
	serviceIP netip.Addr
}

// leaves identifies the inputs of the certificates in the directory.
type leaves struct {
	Digest   string    `json:"digest"`
	NotAfter time.Time `json:"notAfter"`
}

// authorities returns the wanted keys. Without any, it returns those in the directory, or else new
// ones. It saves the result in the directory.
func (k pki) authorities(name string, wanted *Authorities, now time.Time) (*Authorities, error) {
	kept, err := k.load()
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	switch {
	case wanted == nil && kept != nil:
		return kept, nil
	case wanted == nil:
		if wanted, err = GenerateAuthorities(name, now); err != nil {
			return nil, err
		}
	case reflect.DeepEqual(wanted, kept):
		return kept, nil
	}
	return wanted, process.WriteJSON(filepath.Join(k.dir, authoritiesFile), wanted)
}

// ReadAuthorities returns the CA keys of the control plane in dir, or fs.ErrNotExist.
func ReadAuthorities(dir string) (*Authorities, error) {
	return pki{dir: filepath.Join(dir, "pki")}.load()
}

func (k pki) load() (*Authorities, error) {
	var a Authorities
	if err := process.ReadJSON(filepath.Join(k.dir, authoritiesFile), &a); err != nil {
		return nil, fmt.Errorf("read the CA keys: %w", err)
	}
	return &a, nil
}

// issue creates the certificates of the components if they are missing, expire soon, or do not
// match the CA keys or the endpoint. It returns a digest that changes with them.
func (k pki) issue(a *Authorities, cluster string, e Endpoint, now time.Time) (string, error) {
	stamp := filepath.Join(k.dir, "leaves.json")
	inputs := digest(
		a.CA.Cert, a.CA.Key, a.FrontProxy.Cert, a.FrontProxy.Key, a.ServiceAccount.Cert, a.ServiceAccount.Key,
		[]byte(cluster), []byte(e.String()), []byte(leavesForm),
	)
	var have leaves
	if process.ReadJSON(stamp, &have) == nil && have.Digest == inputs && have.NotAfter.Sub(now) > renewBefore {
		return leavesVersion(have), nil
	}
	files, err := k.files(a, cluster, e, now)
	if err != nil {
		return "", err
	}
	for name, data := range files {
		if err := process.WriteFile(filepath.Join(k.dir, name), data); err != nil {
			return "", err
		}
	}
	// This file is written last. If it is missing after a crash, all certificates are created
	// again.
	made := leaves{Digest: inputs, NotAfter: now.Add(leafValidity).UTC().Truncate(time.Second)}
	return leavesVersion(made), process.WriteJSON(stamp, made)
}

func (k pki) files(a *Authorities, cluster string, e Endpoint, now time.Time) (map[string][]byte, error) {
	server, err := a.ServerPair("kube-apiserver", now, k.serviceIP.AsSlice())
	if err != nil {
		return nil, err
	}
	proxy, err := a.ProxyPair(now)
	if err != nil {
		return nil, err
	}
	toKubelets, err := clientPair(a.CA, User{Name: "kube-apiserver-kubelet-client", Groups: Admin.Groups}, now)
	if err != nil {
		return nil, err
	}
	files := map[string][]byte{
		"kubelet-client.crt": toKubelets.Cert, "kubelet-client.key": toKubelets.Key,
		"ca.crt": a.CA.Cert, "ca.key": a.CA.Key,
		"front-proxy-ca.crt": a.FrontProxy.Cert,
		"sa.pub":             a.ServiceAccount.Cert, "sa.key": a.ServiceAccount.Key,
		"apiserver.crt": server.Cert, "apiserver.key": server.Key,
		"front-proxy-client.crt": proxy.Cert, "front-proxy-client.key": proxy.Key,
	}
	for name, user := range map[string]User{
		controllerManager: controllerManagerUser, scheduler: schedulerUser, kwok: kwokUser,
	} {
		if files[name+".conf"], err = KubeconfigFor(a, cluster, e, user, now); err != nil {
			return nil, err
		}
	}
	return files, nil
}

func leavesVersion(l leaves) string { return l.Digest + "@" + l.NotAfter.Format(time.RFC3339) }
