package sealedsecrets_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"os"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/manifests/check/sealedsecrets"
)

func file(t *testing.T, name string) []byte {
	t.Helper()
	content, err := os.ReadFile("testdata/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return content
}

func ring(t *testing.T, attempts int, names ...string) *sealedsecrets.Ring {
	t.Helper()
	r := &sealedsecrets.Ring{Attempts: attempts + len(names)}
	for _, name := range names {
		if !r.Add(name, file(t, name+".key")) {
			t.Fatalf("%s cannot be read", name)
		}
	}
	return r
}

func TestOpen(t *testing.T) {
	var all []struct {
		Metadata metav1.ObjectMeta
		Spec     struct{ EncryptedData map[string][]byte }
	}
	if err := json.Unmarshal(file(t, "second.json"), &all); err != nil || len(all) != 3 {
		t.Fatal(err)
	}
	// Four attempts are enough for three values only if the last key is tried first.
	both := ring(t, 4, "first", "second")
	for _, s := range all {
		scope, value := sealedsecrets.Scope(s.Metadata.Namespace, s.Metadata.Name, s.Metadata.Annotations), s.Spec.EncryptedData["license"]
		if content, key, err := both.Open(value, scope); err != nil || key != "second" || !bytes.Contains(content, []byte("2031-03-01")) {
			t.Errorf("%s: %q, %q, %v", s.Metadata.Name, content, key, err)
		}
		for name, test := range map[string]struct {
			ring  *sealedsecrets.Ring
			value []byte
			scope string
			want  error
		}{
			"another key":     {ring(t, 9, "first"), value, scope, sealedsecrets.ErrNoKey},
			"another scope":   {ring(t, 9, "second"), value, "other", sealedsecrets.ErrNoKey},
			"content cut off": {ring(t, 9, "second"), value[:len(value)-1], scope, sealedsecrets.ErrNoKey},
			"key cut off":     {ring(t, 9, "second"), value[:100], scope, sealedsecrets.ErrNoKey},
			"one byte":        {ring(t, 9, "second"), value[:1], scope, sealedsecrets.ErrNoKey},
			"limit":           {ring(t, 1, "first", "second"), value, scope, sealedsecrets.ErrLimit},
		} {
			if _, _, err := test.ring.Open(test.value, test.scope); !errors.Is(err, test.want) {
				t.Errorf("%s, %s: %v", s.Metadata.Name, name, err)
			}
		}
	}
}

func TestInvalidKeys(t *testing.T) {
	for _, key := range []string{"", "key", "-----BEGIN RSA PRIVATE KEY-----\nAAAA\n-----END RSA PRIVATE KEY-----\n"} {
		if ring(t, 9).Add("key", []byte(key)) {
			t.Errorf("%q was added", key)
		}
	}
}
