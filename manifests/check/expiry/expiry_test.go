package expiry_test

import (
	"encoding/base64"
	"fmt"
	"os"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/e2e/support/certtest"
	"github.com/refloat-dev/refloat/manifests/check/expiry"
)

func march(year int) time.Time { return time.Date(year, time.March, 1, 0, 0, 0, 0, time.UTC) }

func encoded(text string) string { return base64.StdEncoding.EncodeToString([]byte(text)) }

func jwt(claims string, args ...any) string {
	encode := base64.RawURLEncoding.EncodeToString
	return encode([]byte(`{"alg":"RS256"}`)) + "." + encode(fmt.Appendf(nil, claims, args...)) + ".c2lnbmF0dXJl"
}

func file(t testing.TB, name string) string {
	t.Helper()
	content, err := os.ReadFile("testdata/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}

func described(dates []expiry.Date) string {
	var all []string
	for _, d := range dates {
		all = append(all, fmt.Sprintf("%s %s", d.Kind, d.At.Format(time.DateOnly)))
	}
	return strings.Join(all, ", ")
}

type sample struct{ key, value, want string }

func samples(t testing.TB) map[string]sample {
	old, ca, renewed := certtest.CA(t, "old", march(2020)), certtest.CA(t, "ca", march(2035)), certtest.CA(t, "ca", march(2045))
	leaf, outliving := ca.Leaf(t, "web", march(2031)), ca.Leaf(t, "web", march(2040))
	end := march(2031).Unix()
	const cert, token, license = "certificate 2031-03-01", "token 2031-03-01", "license 2031-03-01"
	return map[string]sample{
		"leaf":                     {"tls.crt", leaf.PEM, cert},
		"chain":                    {"server.pem", leaf.PEM + ca.PEM, cert},
		"issuer ends first":        {"tls.crt", outliving.PEM + ca.PEM, "certificate 2035-03-01"},
		"issuer was renewed":       {"tls.crt", outliving.PEM + ca.PEM + renewed.PEM, "certificate 2040-03-01"},
		"old root in a chain":      {"tls.crt", leaf.PEM + ca.PEM + old.PEM, cert},
		"bundle with an old root":  {"ca.crt", old.PEM + "# comment\n" + ca.PEM, "CA bundle 2035-03-01"},
		"list of pinned servers":   {"trusted", leaf.PEM + outliving.PEM, "CA bundle 2040-03-01"},
		"tls.crt starts with a CA": {"tls.crt", old.PEM + ca.PEM, "certificate 2020-03-01"},
		"bundle with a leaf":       {"ca.crt", leaf.PEM + ca.PEM, "CA bundle 2035-03-01"},
		"no end":                   {"ca.crt", certtest.CA(t, "ca", march(9999)).PEM, ""},
		"indented":                 {"values.yaml", "tls: |\n    " + strings.ReplaceAll(leaf.PEM, "\n", "\r\n    "), cert},
		"in JSON":                  {"config", strconv.Quote(leaf.PEM), cert},
		"kubeconfig": {"value", "certificate-authority-data: " + encoded(ca.PEM) + "\nclient-certificate-data: " + encoded(leaf.PEM) + "\ntoken: " + jwt(`{"exp":%d}`, end),
			cert + ", " + token},
		"not a certificate": {"tls.crt", "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n", ""},

		"JWT":                 {"token", "Bearer " + jwt(`{"sub":"a","exp":%d}`, end), token},
		"JWT without an end":  {"token", jwt(`{"sub":"system:serviceaccount:a:b"}`), ""},
		"JWT in milliseconds": {"token", jwt(`{"exp":%d000}`, end), ""},
		"JWT with text":       {"token", jwt(`{"exp":"tomorrow or later"}`), ""},
		"registry":            {".dockerconfigjson", `{"auths":{"r":{"auth": "` + encoded("me:"+jwt(`{"exp":%d}`, end)) + `"}}}`, token},
		"ECR":                 {".dockerconfigjson", `{"auths":{"r":{"auth":"` + encoded("AWS:"+encoded(fmt.Sprintf(`{"type":"DATA_KEY","expiration":%d}`, end))) + `"}}}`, token},
		"registry password":   {".dockerconfigjson", `{"auths":{"r":{"auth":"` + encoded("me:a long password") + `"}}}`, ""},
		"SAS":                 {"url", "https://a.blob.core.windows.net/c?sv=2022-11-02&se=2031-03-01T10%3A00%3A00Z&sp=r&sig=abc%3D", token},
		"SAS in a variable":   {".env", "A=b\nSAS=se=2031-03-01&sp=r&sv=2022-11-02&sig=abc\n", token},
		"Service Bus":         {"sas", fmt.Sprintf("SharedAccessSignature sr=queue&sig=abc&se=%d&skn=send", end), token},
		"other parameters":    {"url", "https://example.com/?release=2031-03-01&sig=abc https://example.com/?se=2031-03-01", ""},
		"S3":                  {"url", `"https://b.s3.amazonaws.com/k?X-Amz-Date=20310228T000000Z\u0026X-Amz-Expires=86400"`, "signed URL 2031-03-01"},
		"S3 without a date":   {"url", "https://b.s3.amazonaws.com/k?X-Amz-Date=today&X-Amz-Expires=86400", ""},
		"Cloud Storage":       {"url", "https://storage.googleapis.com/b/k?X-Goog-Date=20310301T000000Z&X-Goog-Expires=900", "signed URL 2031-03-01"},
		"SSH certificate":     {"identity-cert.pub", file(t, "id-cert.pub"), "SSH certificate 2031-03-01"},

		"OpenPGP subkeys":      {"a.asc", file(t, "subkeys.asc"), "OpenPGP key 2031-03-01"},
		"OpenPGP key, no end":  {"a.asc", file(t, "never.asc"), ""},
		"one of them, no end":  {"a.asc", file(t, "subkeys.asc") + file(t, "never.asc"), ""},
		"OpenPGP key, cut off": {"a.asc", file(t, "subkeys.asc")[:300], ""},

		"Grafana": {"license.jwt", jwt(`{"exp":1700000000,"lexp":%d}`, end), license},
		"NGINX":   {"license.jwt", jwt(`{"f5_sat":%d}`, end), license},
		"Elastic": {"license", fmt.Sprintf(`{"license":{"type":"enterprise","expiry_date_in_millis": %d999}}`, end), license},
		"Kong":    {"env", strconv.Quote(`{"license":{"payload":{"license_expiration_date":"2031-03-01"}}}`), license},
	}
}

func TestValue(t *testing.T) {
	for name, s := range samples(t) {
		if got := described(expiry.Value(s.key, s.value)); got != s.want {
			t.Errorf("%s: got %q, want %q", name, got, s.want)
		}
	}
}

func TestObject(t *testing.T) {
	pem := certtest.CA(t, "ca", march(2031)).PEM
	for want, object := range map[string]map[string]any{
		"tls.crt /data/tls.crt": {"apiVersion": "v1", "kind": "Secret", "data": map[string]any{"tls.crt": encoded("\n" + pem), "n": 1}},
		"ca /stringData/ca":     {"apiVersion": "v1", "kind": "Secret", "stringData": map[string]any{"ca": pem}, "type": "Opaque"},
		"ca /data/ca":           {"apiVersion": "v1", "kind": "ConfigMap", "data": map[string]any{"ca": pem}},
		"spec.a/b.0 /spec/a~1b/0": {"spec": map[string]any{"a/b": []any{encoded(pem)}},
			"metadata": map[string]any{"ca": pem}, "status": map[string]any{"ca": pem}},
	} {
		if got := expiry.Object(object); len(got) != 1 || got[0].Field+" "+got[0].Pointer != want {
			t.Errorf("got %+v, want %s", got, want)
		}
	}
}

func TestStated(t *testing.T) {
	for value, want := range map[string]string{
		"2031-03-01": "credential 2031-03-01", "2031-03-02T00:30:00+01:00": "credential 2031-03-01", "9999-12-31": "", "ENC[AES256_GCM,data:AA]": "",
		"": "error", "March": "error", "2031-13-01": "error",
	} {
		dates, err := expiry.Stated(map[string]string{keys.AnnotationExpires: value})
		got := described(dates)
		if err != nil {
			got = "error"
		}
		if got != want {
			t.Errorf("%q: got %q, want %q", value, got, want)
		}
	}
}

// Repeated markers would not finish if a search started again at each of them.
func TestRepeatedMarkers(t *testing.T) {
	for _, marker := range []string{"-----BEGIN CERTIFICATE-----", "-----BEGIN PGP PUBLIC KEY BLOCK-----\n", "eyJ", "eyJa.", "sig=&se=&", `auth":"`, "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0t"} {
		if got := expiry.Value("key", strings.Repeat(marker, 1<<20/len(marker))); len(got) > 0 {
			t.Errorf("%s: %v", marker, got)
		}
	}
}

func FuzzValue(f *testing.F) {
	for _, s := range samples(f) {
		f.Add(s.value)
	}
	f.Fuzz(func(t *testing.T, value string) {
		for _, d := range expiry.Value("key", value) {
			if _, err := d.At.MarshalJSON(); err != nil || d.At.IsZero() {
				t.Errorf("%v: %v", d.At, err)
			}
		}
	})
}
