//go:build real

package data

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/keyutil"
)

// files returns the files of the repository: ours, and the manifests of the programs.
func (b *bed) files() map[string]string {
	files := map[string]string{}
	add := func(dir, pattern string) {
		found, _ := filepath.Glob(pattern)
		for _, file := range found {
			files[path.Join(dir, filepath.Base(file))] = read(b.t, file)
		}
	}
	for _, dir := range append([]string{"cluster"}, b.states...) {
		add(dir, "testdata/repository/"+dir+"/*.yaml")
	}
	if slices.Contains(b.states, velero) {
		add("velero/crds", download(b.t, "velero", "github.com/vmware-tanzu/velero").Dir+"/config/crd/*/bases/*.yaml")
	}
	if slices.Contains(b.states, postgres) {
		operator := download(b.t, "cloudnative-pg", "github.com/cloudnative-pg/cloudnative-pg")
		files["postgres/vendor/operator.yaml"] = read(b.t, operator.Dir+"/releases/cnpg-"+operator.Version[1:]+".yaml")
		files["postgres/vendor/plugin.yaml"] = read(b.t, download(b.t, "cloudnative-pg", "github.com/cloudnative-pg/plugin-barman-cloud").Dir+"/manifest.yaml")
	}
	return files
}

// download returns a dependency of a module in programs.
func download(t testing.TB, module, dependency string) (m struct{ Dir, Version string }) {
	must(t, json.Unmarshal([]byte(goCommand(t, module, "mod", "download", "-json", dependency)), &m))
	return m
}

// commit commits files. @S3@ in them stands for the address of the S3 server, and @POSTGRESQL@ for the
// tag of that image.
func (b *bed) commit(files map[string]string) {
	values := strings.NewReplacer("@S3@", b.store.url(), "@POSTGRESQL@", postgresVersion(b.t))
	replaced := map[string]string{}
	for name, text := range files {
		replaced[name] = values.Replace(text)
	}
	b.repo.Commit(replaced)
}

// bootstrapSecrets has the namespace of each Secret, by state path.
var bootstrapSecrets = map[string][][2]string{
	velero:   {{"cloud-credentials", "velero"}},
	postgres: {{"archive", "orders"}, {"barman-cloud-server-tls", "cnpg-system"}, {"barman-cloud-client-tls", "cnpg-system"}},
}

// writePlan writes the plan with more fields of its spec, which are indented by two spaces.
func (b *bed) writePlan(more string) {
	var state, secrets string
	for _, s := range b.states {
		state += "\n    - path: " + s
		for _, secret := range bootstrapSecrets[s] {
			secrets += fmt.Sprintf("\n    - secretRef: {name: %s}\n      namespace: %s", secret[0], secret[1])
			if !strings.HasSuffix(secret[0], "-tls") {
				secrets += fmt.Sprintf("\n      drillSecretRef: {name: %s-drill}", secret[0])
			}
		}
	}
	b.planFile = filepath.Join(b.Dir, "plan.yaml")
	must(b.t, os.WriteFile(b.planFile, fmt.Appendf(nil, `apiVersion: refloat.dev/v1beta1
kind: RecoveryPlan
metadata: {name: %s, namespace: default}
spec:
  source: {url: "file://%s", ref: {branch: main}}
  cluster: {name: %[1]s, path: cluster}
  data: {}
  state:%[3]s
  bootstrapSecrets:%s
%s`, plan, b.repoDir, state, secrets, more), 0o600))
}

// changePlan replaces pairs of texts in the file of the plan.
func (b *bed) changePlan(pairs ...string) {
	must(b.t, os.WriteFile(b.planFile, []byte(strings.NewReplacer(pairs...).Replace(read(b.t, b.planFile))), 0o600))
}

// createSecrets creates the bootstrap secrets in the management cluster. Those for the bucket also exist
// with the suffix -drill, with the identity of drills.
func (b *bed) createSecrets() {
	create := func(name string, kind corev1.SecretType, data map[string]string) {
		_, err := b.Management().CoreV1().Secrets("default").Create(b.t.Context(),
			&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Name: name}, Type: kind, StringData: data}, metav1.CreateOptions{})
		must(b.t, err)
	}
	for suffix, id := range map[string]string{"": production, "-drill": drill} {
		create("archive"+suffix, "", map[string]string{"id": id, "secret": id + keySuffix})
		create("cloud-credentials"+suffix, "", map[string]string{
			"cloud": fmt.Sprintf("[default]\naws_access_key_id=%s\naws_secret_access_key=%s\n", id, id+keySuffix),
		})
	}
	create("barman-cloud-server-tls", corev1.SecretTypeTLS, selfSigned(b.t, x509.ExtKeyUsageServerAuth))
	create("barman-cloud-client-tls", corev1.SecretTypeTLS, selfSigned(b.t, x509.ExtKeyUsageClientAuth))
}

// selfSigned returns a certificate for the connection between the operator and its plugin.
func selfSigned(t testing.TB, usage x509.ExtKeyUsage) map[string]string {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	must(t, err)
	template := &x509.Certificate{
		Subject: pkix.Name{CommonName: "barman-cloud"}, DNSNames: []string{"barman-cloud"}, ExtKeyUsage: []x509.ExtKeyUsage{usage},
		NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().AddDate(1, 0, 0),
	}
	certificate, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	must(t, err)
	private, err := keyutil.MarshalPrivateKeyToPEM(key)
	must(t, err)
	return map[string]string{"tls.crt": string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certificate})), "tls.key": string(private)}
}
