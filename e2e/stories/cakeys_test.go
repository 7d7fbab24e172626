//go:build e2e

package stories

import (
	"bytes"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"encoding/pem"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"filippo.io/age"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
)

// keeper is a plan with checks for the CA keys of its cluster.
type keeper struct {
	t       *testing.T
	name    string
	secrets corev1client.SecretInterface
}

func newKeeper(t *testing.T, name string) *keeper {
	t.Helper()
	repo := newRepository(t, map[string]string{"state/a.yaml": aNamespace})
	box.must(t, "rebuild", "-f", repo.plan(t, name, "", "state"), "--confirm", name)
	core, err := kubernetes.NewForConfig(box.management(t))
	if err != nil {
		t.Fatal(err)
	}
	return &keeper{t, name, core.CoreV1().Secrets("default")}
}

// part returns one part of the cluster's CA keys from its Cluster API Secret.
func (k *keeper) part(purpose string) map[string][]byte {
	k.t.Helper()
	s, err := k.secrets.Get(k.t.Context(), k.name+"-"+purpose, metav1.GetOptions{})
	if err != nil {
		k.t.Fatal(err)
	}
	return s.Data
}

// authority returns the fingerprint of the cluster's CA certificate.
func (k *keeper) authority() string {
	k.t.Helper()
	block, _ := pem.Decode(k.part("ca")["tls.crt"])
	if block == nil {
		k.t.Fatal("the authority has no certificate")
	}
	sum := sha256.Sum256(block.Bytes)
	return hex.EncodeToString(sum[:])
}

func (k *keeper) rule(rule v1alpha1.CARule) {
	k.t.Helper()
	plan := &v1alpha1.RecoveryPlan{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: k.name}}
	patch := []byte(`{"spec":{"cluster":{"ca":"` + string(rule) + `"}}}`)
	if err := managementClient(k.t).Patch(k.t.Context(), plan, client.RawPatch(types.MergePatchType, patch)); err != nil {
		k.t.Fatal(err)
	}
}

// removeCopies deletes the copies of CA keys that runs keep, and returns their number.
func (k *keeper) removeCopies() (removed int) {
	k.t.Helper()
	list, err := k.secrets.List(k.t.Context(), metav1.ListOptions{FieldSelector: "type=refloat.dev/ca-keys"})
	if err != nil {
		k.t.Fatal(err)
	}
	for _, s := range list.Items {
		if !strings.HasPrefix(s.Name, k.name) {
			continue
		}
		if err := k.secrets.Delete(k.t.Context(), s.Name, metav1.DeleteOptions{}); err != nil {
			k.t.Fatal(err)
		}
		removed++
	}
	return removed
}

// TestExtendedIdentityFromAFile restores a cluster with its keys from a file, after all copies on the
// management cluster are deleted. It checks that the keys were written nowhere else.
func TestExtendedIdentityFromAFile(t *testing.T) {
	parallel(t)
	k := newKeeper(t, "heirloom")
	k.rule(v1alpha1.CAKeep)
	ca, keys := k.authority(), map[string][]byte{}
	for _, purpose := range []string{"ca", "proxy", "sa"} {
		keys[purpose] = k.part(purpose)["tls.key"]
	}
	mine, err := age.GenerateX25519Identity()
	if err != nil {
		t.Fatal(err)
	}
	keyFile, file := filepath.Join(t.TempDir(), "recovery.key"), filepath.Join(t.TempDir(), "heirloom.ca-keys")
	if err := os.WriteFile(keyFile, []byte("# mine\n"+mine.String()+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}

	message := box.must(t, "cluster", "ca", "export", k.name, "-n", "default", file, "--recipient", mine.Recipient().String())
	if info, err := os.Stat(file); err != nil || info.Mode().Perm() != 0o600 || strings.TrimSpace(message.stdout) != ca {
		t.Errorf("exported: %v, %v, %q", info, err, message.stdout)
	}
	again := box.run(t, "cluster", "ca", "export", k.name, "-n", "default", file, "--recipient", mine.Recipient().String())
	if again.code != 2 || !strings.Contains(again.stderr, "use another file name") {
		t.Errorf("exported over a file: exit code %d, %s", again.code, again.stderr)
	}

	down := box.must(t, "teardown", k.name, "-n", "default", "--confirm", k.name)
	assertGone(t, k.name)
	if k.removeCopies() == 0 {
		t.Error("the teardown kept nothing")
	}
	lost := box.run(t, "rebuild", k.name, "-n", "default", "--confirm", k.name)
	if lost.code != 1 || !strings.Contains(lost.stderr, "refloat cluster ca import "+k.name) {
		t.Errorf("a rebuild without the keys: exit code %d\n%s", lost.code, lost.stderr)
	}

	brought := box.must(t, "cluster", "ca", "import", k.name, file, "-n", "default", "--identity", keyFile)
	up := box.must(t, "rebuild", k.name, "-n", "default", "--confirm", k.name, "-o", "json")
	assertVerified(t, parseReport(t, up.stdout))
	if got := k.authority(); got != ca {
		t.Errorf("the authority is %s, want %s", got, ca)
	}

	written := everythingWritten(t, k.name)
	for what, r := range map[string]result{"export": message, "second export": again, "teardown": down, "failed rebuild": lost, "import": brought, "rebuild": up} {
		written["output of the "+what] = []byte(r.stdout + r.stderr)
	}
	if written["file"], err = os.ReadFile(file); err != nil {
		t.Fatal(err)
	}
	assertUnwritten(t, written, keys)
	box.must(t, "teardown", k.name, "-n", "default", "--confirm", k.name)
}

// assertUnwritten searches for a part of each private key, in the PEM format and as encoded in a
// Secret.
func assertUnwritten(t *testing.T, written, keys map[string][]byte) {
	t.Helper()
	for purpose, key := range keys {
		lines := bytes.Split(bytes.TrimSpace(key), []byte("\n"))
		if len(lines) < 3 {
			t.Fatalf("the key of %s has %d lines", purpose, len(lines))
		}
		encoded := base64.StdEncoding.EncodeToString(key)
		for place, data := range written {
			if bytes.Contains(data, lines[1]) || bytes.Contains(data, []byte(encoded[80:160])) {
				t.Errorf("%s holds the key of the cluster's %s", place, purpose)
			}
		}
	}
}

// TestExtendedIdentityIsKept rebuilds a cluster with its keys, also after a teardown, and then with new
// keys.
func TestExtendedIdentityIsKept(t *testing.T) {
	parallel(t)
	k := newKeeper(t, "trusted")
	uid, ca := clusterUID(t, k.name), k.authority()
	k.rule(v1alpha1.CAKeep)
	box.must(t, "rebuild", k.name, "-n", "default", "--confirm", k.name)
	if clusterUID(t, k.name) == uid || k.authority() != ca {
		t.Error("the cluster is the same, or its authority is another one")
	}
	box.must(t, "teardown", k.name, "-n", "default", "--confirm", k.name)
	assertGone(t, k.name)
	box.must(t, "rebuild", k.name, "-n", "default", "--confirm", k.name)
	if k.authority() != ca {
		t.Error("after a teardown, the authority is another one")
	}
	k.rule(v1alpha1.CARotate)
	box.must(t, "rebuild", k.name, "-n", "default", "--confirm", k.name)
	if k.authority() == ca {
		t.Error("the authority is still the same")
	}
	box.must(t, "teardown", k.name, "-n", "default", "--confirm", k.name)
}
