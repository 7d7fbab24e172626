package sandbox

import (
	"bytes"
	"time"

	"k8s.io/client-go/tools/clientcmd"
	certutil "k8s.io/client-go/util/cert"

	"github.com/refloat-dev/refloat/providers/local/controlplane"
	"github.com/refloat-dev/refloat/providers/local/process"
)

// renewBefore is the remaining lifetime at which a client certificate is renewed.
const renewBefore = 60 * 24 * time.Hour

// keepKubeconfig writes a kubeconfig, unless the existing one still works. It does not change the
// user's own kubeconfig.
func keepKubeconfig(path string, plane *controlplane.Plane, user controlplane.User, now time.Time) error {
	if config, err := clientcmd.BuildConfigFromFlags("", path); err == nil &&
		config.Host == plane.Endpoint().String() && bytes.Equal(config.CAData, plane.AdminConfig().CAData) &&
		validUntil(config.CertData).After(now.Add(renewBefore)) {
		return nil
	}
	data, err := plane.Kubeconfig(user)
	if err != nil {
		return err
	}
	return process.WriteFile(path, data)
}

// validUntil returns the end of a certificate's validity, or the zero time if it cannot be parsed.
func validUntil(certificate []byte) time.Time {
	parsed, err := certutil.ParseCertsPEM(certificate)
	if err != nil {
		return time.Time{}
	}
	return parsed[0].NotAfter
}
