package main

import (
	"bytes"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"encoding/pem"
	"math/big"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	agecrypt "filippo.io/age"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/capi/fake"
	"github.com/refloat-dev/refloat/providers/capi"
)

// authorityUntil returns a CA certificate and its key, in the format of a Secret.
func authorityUntil(t *testing.T, expires time.Time) map[string][]byte {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	template := &x509.Certificate{SerialNumber: big.NewInt(1), NotAfter: expires}
	certificate, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	if err != nil {
		t.Fatal(err)
	}
	private, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		t.Fatal(err)
	}
	return map[string][]byte{
		"tls.crt": pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certificate}),
		"tls.key": pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: private}),
	}
}

// vault is a management cluster with a plan and its cluster.
type vault struct {
	c      client.Client
	plan   *v1beta1.RecoveryPlan
	file   string
	key    *agecrypt.X25519Identity
	output bytes.Buffer
}

func (v *vault) terminal() terminal { return terminal{Out: &v.output, Err: &v.output} }

func newVault(t *testing.T, ca map[string][]byte) *vault {
	t.Helper()
	key, err := agecrypt.GenerateX25519Identity()
	if err != nil {
		t.Fatal(err)
	}
	m := fake.New(t, fake.Options{Clock: clock.RealClock{}})
	v := &vault{c: m.Store, key: key, file: filepath.Join(t.TempDir(), "dev.ca-keys")}
	v.plan = &v1beta1.RecoveryPlan{ObjectMeta: metav1.ObjectMeta{Namespace: "fleet", Name: "plan"}, Spec: v1beta1.RecoveryPlanSpec{Cluster: v1beta1.ClusterTemplate{Name: "dev"}}}
	set, err := capi.Parse(fake.Sources("dev"), "dev", "fleet")
	if err != nil {
		t.Fatal(err)
	}
	if _, err := m.Clusters(m.Store).Create(t.Context(), set, capi.Stamp{Run: "run", Epoch: 1}); err != nil {
		t.Fatal(err)
	}
	objects := []client.Object{v.plan}
	for purpose, data := range map[string]map[string][]byte{"ca": ca, "sa": {"tls.crt": []byte("public"), "tls.key": []byte("canary")}} {
		objects = append(objects, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "fleet", Name: "dev-" + purpose}, Type: clusterv1.ClusterSecretType, Data: data})
	}
	for _, o := range objects {
		if err := v.c.Create(t.Context(), o); err != nil {
			t.Fatal(err)
		}
	}
	return v
}

func (v *vault) export(t *testing.T) error {
	t.Helper()
	recipients, err := (&recipientsFlag{v.key.Recipient().String()}).read()
	if err != nil {
		t.Fatal(err)
	}
	return exportCA(t.Context(), v.terminal(), v.c, v.plan, v.file, recipients)
}

func (v *vault) bring(t *testing.T, plan *v1beta1.RecoveryPlan, key agecrypt.Identity) error {
	t.Helper()
	content, err := os.ReadFile(v.file)
	if err != nil {
		t.Fatal(err)
	}
	return importCA(t.Context(), v.terminal(), v.c, plan, sealedFile{"dev.ca-keys", content}, []agecrypt.Identity{key})
}

// TestCAKeysGoThroughAFile checks that an export writes the keys only to the file.
func TestCAKeysGoThroughAFile(t *testing.T) {
	ca := authorityUntil(t, time.Now().Add(time.Hour))
	v := newVault(t, ca)
	if err := v.export(t); err != nil {
		t.Fatal(err)
	}
	if info, err := os.Stat(v.file); err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("the file: %v, %v", info, err)
	}
	if err := v.export(t); exitCode(err) != exitUsage || !strings.Contains(err.Error(), "use another file name") {
		t.Errorf("over a file: %v", err)
	}
	if err := v.bring(t, v.plan, v.key); err != nil {
		t.Fatal(err)
	}
	held := &corev1.Secret{}
	if err := v.c.Get(t.Context(), client.ObjectKey{Namespace: "fleet", Name: "plan.ca-keys"}, held); err != nil {
		t.Fatal(err)
	}
	if !metav1.IsControlledBy(held, v.plan) || !bytes.Equal(held.Data["ca.tls.key"], ca["tls.key"]) || string(held.Data["sa.tls.key"]) != "canary" {
		t.Errorf("imported %v with owners %+v", held.Name, held.OwnerReferences)
	}
	if !strings.Contains(v.output.String(), "spec.cluster.ca of plan plan is not Keep") {
		t.Errorf("the output does not say that it is not active yet:\n%s", &v.output)
	}
	file, err := os.ReadFile(v.file)
	if err != nil {
		t.Fatal(err)
	}
	for place, text := range map[string]string{"output": v.output.String(), "file": string(file)} {
		if strings.Contains(text, "canary") || strings.Contains(text, strings.Split(string(ca["tls.key"]), "\n")[1]) {
			t.Errorf("the %s holds a key", place)
		}
	}
}

// TestImportRefuses checks files that belong to another plan or have expired.
func TestImportRefuses(t *testing.T) {
	other, err := agecrypt.GenerateX25519Identity()
	if err != nil {
		t.Fatal(err)
	}
	for name, test := range map[string]struct {
		expires time.Duration
		change  func(*v1beta1.RecoveryPlan)
		key     agecrypt.Identity
		want    string
	}{
		"another plan":    {time.Hour, func(p *v1beta1.RecoveryPlan) { p.Name = "prod" }, nil, "holds the CA keys of cluster dev of plan fleet/plan, not of cluster dev of plan fleet/prod"},
		"another cluster": {time.Hour, func(p *v1beta1.RecoveryPlan) { p.Spec.Cluster.Name = "prod" }, nil, "not of cluster prod"},
		"expired":         {-time.Hour, nil, nil, "expired at"},
		"another key":     {time.Hour, nil, other, "dev.ca-keys cannot be used: none of the given age identities can decrypt it"},
	} {
		t.Run(name, func(t *testing.T) {
			v := newVault(t, authorityUntil(t, time.Now().Add(test.expires)))
			if err := v.export(t); err != nil {
				t.Fatal(err)
			}
			plan, key := v.plan.DeepCopy(), test.key
			if test.change != nil {
				test.change(plan)
			}
			if key == nil {
				key = v.key
			}
			if err := v.bring(t, plan, key); exitCode(err) != exitUsage || !strings.Contains(err.Error(), test.want) {
				t.Errorf("got %v, want %q", err, test.want)
			}
		})
	}
}
