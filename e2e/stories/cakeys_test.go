//go:build e2e

package stories

import (
	"bytes"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"encoding/pem"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// caKeysStaySecret checks that a night writes the keys nowhere but to the store.
func caKeysStaySecret(t *testing.T, s *story) {
	ca, keys := authority(t, s.name), map[string][]byte{}
	for _, purpose := range []string{"ca", "proxy", "sa"} {
		keys[purpose] = caKeys(t, s.name, purpose)["tls.key"]
	}
	down := s.teardown(t)
	up := s.rebuild(t)
	if got := authority(t, s.name); got != ca {
		t.Errorf("the authority is %s, want %s", got, ca)
	}
	written := everythingWritten(t, s.name)
	written["output of the commands"] = []byte(down.stdout + down.stderr + up.stdout + up.stderr)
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
