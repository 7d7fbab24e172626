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
)

// caKeysFromAFile restores a cluster with its keys from a file, after all copies on the
// management cluster are deleted. It checks that the keys were written nowhere else.
func caKeysFromAFile(t *testing.T, s *story) {
	ca, keys := authority(t, s.name), map[string][]byte{}
	for _, purpose := range []string{"ca", "proxy", "sa"} {
		keys[purpose] = caKeys(t, s.name, purpose)["tls.key"]
	}
	mine, err := age.GenerateX25519Identity()
	if err != nil {
		t.Fatal(err)
	}
	keyFile, file := filepath.Join(t.TempDir(), "recovery.key"), filepath.Join(t.TempDir(), "heirloom.ca-keys")
	if err := os.WriteFile(keyFile, []byte("# mine\n"+mine.String()+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}

	message := box.must(t, "cluster", "ca", "export", s.name, "-n", "default", file, "--recipient", mine.Recipient().String())
	if info, err := os.Stat(file); err != nil || info.Mode().Perm() != 0o600 || strings.TrimSpace(message.stdout) != ca {
		t.Errorf("exported: %v, %v, %q", info, err, message.stdout)
	}
	again := box.run(t, "cluster", "ca", "export", s.name, "-n", "default", file, "--recipient", mine.Recipient().String())
	if again.code != 2 || !strings.Contains(again.stderr, "use another file name") {
		t.Errorf("exported over a file: exit code %d, %s", again.code, again.stderr)
	}

	down := s.teardown(t)
	if removeCopies(t, s.name) == 0 {
		t.Error("the teardown kept nothing")
	}
	lost := box.run(t, "rebuild", s.name, "-n", "default", "--confirm", s.name)
	if lost.code != 1 || !strings.Contains(lost.stderr, "refloat cluster ca import "+s.name) {
		t.Errorf("a rebuild without the keys: exit code %d\n%s", lost.code, lost.stderr)
	}

	brought := box.must(t, "cluster", "ca", "import", s.name, file, "-n", "default", "--identity", keyFile)
	up := s.rebuild(t)
	if got := authority(t, s.name); got != ca {
		t.Errorf("the authority is %s, want %s", got, ca)
	}

	written := everythingWritten(t, s.name)
	for what, r := range map[string]result{"export": message, "second export": again, "teardown": down, "failed rebuild": lost, "import": brought, "rebuild": up} {
		written["output of the "+what] = []byte(r.stdout + r.stderr)
	}
	if written["file"], err = os.ReadFile(file); err != nil {
		t.Fatal(err)
	}
	assertUnwritten(t, written, keys)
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

// caKeys returns one part of the cluster's CA keys from its Cluster API Secret.
func caKeys(t *testing.T, cluster, purpose string) map[string][]byte {
	t.Helper()
	s, err := secretsOf(box.management(t)).Get(t.Context(), cluster+"-"+purpose, metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	return s.Data
}

// authority returns the fingerprint of the cluster's CA certificate.
func authority(t *testing.T, cluster string) string {
	t.Helper()
	block, _ := pem.Decode(caKeys(t, cluster, "ca")["tls.crt"])
	if block == nil {
		t.Fatal("the authority has no certificate")
	}
	sum := sha256.Sum256(block.Bytes)
	return hex.EncodeToString(sum[:])
}

// removeCopies deletes the copies of CA keys that runs keep, and returns their number.
func removeCopies(t *testing.T, cluster string) (removed int) {
	t.Helper()
	list, err := secretsOf(box.management(t)).List(t.Context(), metav1.ListOptions{FieldSelector: "type=refloat.dev/ca-keys"})
	if err != nil {
		t.Fatal(err)
	}
	for _, s := range list.Items {
		if !strings.HasPrefix(s.Name, cluster) {
			continue
		}
		if err := secretsOf(box.management(t)).Delete(t.Context(), s.Name, metav1.DeleteOptions{}); err != nil {
			t.Fatal(err)
		}
		removed++
	}
	return removed
}
