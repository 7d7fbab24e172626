package redact

import (
	"encoding/base64"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

func TestOutput(t *testing.T) {
	b64 := func(s string) string { return base64.StdEncoding.EncodeToString([]byte(s)) }
	const long = "0123456789abcdefghijklmnopqrstuvwxyzABCD"
	texts := &Texts{}
	texts.AddSecret(&unstructured.Unstructured{Object: map[string]any{"data": map[string]any{
		"a": b64("s3cr&t/<pw>"), "word": b64("hunter"), "pin": b64("471\n"), "long": b64(long), "overlaps": b64("<pw>-and-more"),
		"file": b64("user: Admin-7\nkey: |\n  First-Line\n  Second-Line\n"), "binary": b64("\x00\xff\n\x01\x02"),
		"url": b64("postgres://app:In%2FUrl9@db/x"), "dsn": b64("Server=x;Password=InDsn9;Token='a;b c';UseSecret=true"),
	}}})
	for output, want := range map[string]string{
		`secret "db" not found; code 14710`:    `secret "db" not found; code 14710`,
		"a s3cr&t/<pw> b":                      "a *** b",
		"s3cr&t/<pw>-and-more":                 "***",
		"In/Url9 or In%2FUrl9":                 "*** or ***",
		"InDsn9, a;b c, true":                  "***, ***, true",
		"hunter, 471":                          "***, ***",
		"Second-Line\nfor Admin-7":             "***\nfor ***",
		"as " + b64("s3cr&t/<pw>"):             "as ***",
		"in " + b64("u:s3cr&t/<pw>"):           "in ***==",
		"?q=s3cr%26t%2F%3Cpw%3E":               "?q=***",
		`{"v":"s3cr\u0026t/\u003cpw\u003e"}`:   `{"v":"***"}`,
		"key 00ff0a0102":                       "key ***",
		long[:20] + "...\n" + long[20:]:        "***...\n***",
		"\x1b[31mhun\x1b[0m\x00ter\r\u202e\tx": "*** x",
		"postgres://app:p@ss@db/x":             "postgres://app:***@db/x",
		"app:pw@tcp(db)/x":                     "app:***@tcp(db)/x",
		"sent Bearer abc.def-123":              "sent Bearer ***",
		`{"db_password": "a b", "n": 1}`:       `{"db_password": ***, "n": 1}`,
		"API_KEY=abc --token def next":         "API_KEY=*** --token *** next",
		"got eyJhbGciOiJSUzI1.e30.c2ln":        "got ***",
		"a\n-----BEGIN EC PRIVATE KEY-----\nMHcC\n-----END EC PRIVATE KEY-----\nb": "a\n***\n***\n***\nb",
		"MHcC\nAQ==\n-----END EC PRIVATE KEY-----":                                 "***\n***\n-----END EC PRIVATE KEY-----",
	} {
		if got := Output(output, nil, Union(texts)); got != want {
			t.Errorf("%q: got %q, want %q", output, got, want)
		}
	}
}
