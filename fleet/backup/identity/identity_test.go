package identity

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"math/big"
	"reflect"
	"strings"
	"testing"
	"time"

	"filippo.io/age"

	"github.com/refloat-dev/refloat/providers/capi"
)

var now = time.Date(2026, 12, 18, 15, 0, 0, 0, time.UTC)

func pair(t *testing.T, name string) map[string][]byte {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	template := &x509.Certificate{SerialNumber: big.NewInt(1), Subject: pkix.Name{CommonName: name}, NotBefore: now, NotAfter: now.Add(time.Hour), IsCA: true, BasicConstraintsValid: true}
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

func newKey(t *testing.T) *age.X25519Identity {
	t.Helper()
	key, err := age.GenerateX25519Identity()
	if err != nil {
		t.Fatal(err)
	}
	return key
}

func sealedFor(t *testing.T, id capi.CAKeys, keys ...*age.X25519Identity) (Header, string) {
	t.Helper()
	h, err := NewHeader("fleet/dev", "dev", id, now)
	if err != nil {
		t.Fatal(err)
	}
	var texts []string
	for _, key := range keys {
		texts = append(texts, key.Recipient().String())
	}
	recipients, err := Recipients(texts)
	if err != nil {
		t.Fatal(err)
	}
	file, err := Seal(h, id, recipients)
	if err != nil {
		t.Fatal(err)
	}
	return h, string(file)
}

func TestSealAndOpen(t *testing.T) {
	id := capi.CAKeys{"ca": pair(t, "ca"), "sa": {"tls.crt": []byte("public"), "tls.key": []byte("canary")}}
	one, two := newKey(t), newKey(t)
	h, file := sealedFor(t, id, one, two)
	if h.Expired(now) || !h.Expired(now.Add(time.Hour)) || h.Exported != "2026-12-18T15:00:00Z" {
		t.Errorf("header %+v", h)
	}
	for _, want := range []string{"Refloat-CA-Keys: 1\nPlan: fleet/dev\nCluster: dev\nAuthority: " + h.Authority + "\n", "\n\n-----BEGIN AGE ENCRYPTED FILE-----\n"} {
		if !strings.Contains(file, want) {
			t.Errorf("the file has no %q:\n%s", want, file)
		}
	}
	for _, key := range []age.Identity{one, two} {
		got, parts, err := Open([]byte(file), newKey(t), key)
		if err != nil || got != h || !reflect.DeepEqual(parts, id) {
			t.Errorf("opened %+v, %v", got, err)
		}
	}
	if _, _, err := Open([]byte(strings.ReplaceAll(file, "\n", "\r\n")), one); err != nil {
		t.Errorf("with the line ends of another system: %v", err)
	}
}

// TestOpenRefuses checks that invalid files are refused with one sentence that quotes none of their
// content.
func TestOpenRefuses(t *testing.T) {
	id := capi.CAKeys{"ca": pair(t, "ca"), "sa": {"tls.crt": []byte("public"), "tls.key": []byte("canary")}}
	mine := newKey(t)
	h, file := sealedFor(t, id, mine)
	other, _ := sealedFor(t, capi.CAKeys{"ca": pair(t, "ca"), "sa": id["sa"]}, mine)
	middle := len(file) / 2
	for name, test := range map[string]struct {
		file string
		key  age.Identity
		want string
	}{
		"empty":              {"", mine, "was not written by 'refloat cluster ca export'"},
		"something else":     {"apiVersion: v1\nkind: Secret\n", mine, "was not written by 'refloat cluster ca export'"},
		"a newer format":     {strings.Replace(file, ": 1\n", ": 2\n", 1), mine, `format "2"`},
		"for others":         {file, newKey(t), "none of the given age identities can decrypt it"},
		"header alone":       {file[:strings.Index(file, "-----")], mine, "incomplete or damaged"},
		"half a header":      {file[:40], mine, "incomplete or damaged"},
		"cut in the middle":  {file[:middle], mine, "incomplete or damaged"},
		"without its end":    {file[:len(file)-10], mine, "incomplete or damaged"},
		"a letter changed":   {file[:middle] + string(file[middle]^1) + file[middle+1:], mine, "incomplete or damaged"},
		"renamed to another": {strings.Replace(file, "Cluster: dev", "Cluster: prod", 1), mine, "its header was changed"},
		"another authority":  {strings.Replace(file, h.Authority, other.Authority, 1), mine, "its header was changed"},
	} {
		t.Run(name, func(t *testing.T) {
			var keys []age.Identity
			if test.key != nil {
				keys = append(keys, test.key)
			}
			_, parts, err := Open([]byte(test.file), keys...)
			if err == nil || parts != nil || !strings.Contains(err.Error(), test.want) || strings.Contains(err.Error(), "\n") {
				t.Errorf("got %v, want %q", err, test.want)
			}
		})
	}
}

func TestNewHeaderRefuses(t *testing.T) {
	ca, sa := pair(t, "ca"), map[string][]byte{"tls.crt": []byte("public"), "tls.key": []byte("canary")}
	for name, test := range map[string]struct {
		id   capi.CAKeys
		want string
	}{
		"nothing":         {nil, "its ca has no"},
		"no certificate":  {capi.CAKeys{"ca": sa, "sa": sa}, "key and certificate of its ca"},
		"keys of another": {capi.CAKeys{"ca": {"tls.crt": ca["tls.crt"], "tls.key": pair(t, "x")["tls.key"]}, "sa": sa}, "do not match"},
		"etcd of another": {capi.CAKeys{"ca": ca, "sa": sa, "etcd": {"tls.crt": ca["tls.crt"], "tls.key": pair(t, "x")["tls.key"]}}, "its etcd do not"},
		"a part too much": {capi.CAKeys{"ca": ca, "sa": sa, "kubeconfig": sa}, "not part of the CA keys"},
	} {
		if _, err := NewHeader("fleet/dev", "dev", test.id, now); err == nil || !strings.Contains(err.Error(), test.want) || strings.Contains(err.Error(), "canary") {
			t.Errorf("%s: %v, want %q", name, err, test.want)
		}
	}
}

// TestRecipients checks that errors quote nothing, because the user may pass a private key by
// mistake.
func TestRecipients(t *testing.T) {
	key := newKey(t)
	for _, text := range []string{"", "x", key.String(), "age1x", key.Recipient().String() + "\n" + key.String()} {
		if _, err := Recipients([]string{text}); err == nil || strings.Contains(err.Error(), "AGE-SECRET") || strings.Contains(err.Error(), "age1x") {
			t.Errorf("%q: %v", text, err)
		}
	}
	both, err := Recipients([]string{"# mine\n" + key.Recipient().String() + "\n\n" + newKey(t).Recipient().String()})
	if err != nil || len(both) != 2 {
		t.Errorf("a file: %v, %v", both, err)
	}
}
