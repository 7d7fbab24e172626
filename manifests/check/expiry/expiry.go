// Package expiry finds the dates at which certificates, keys, tokens and licenses stop working.
//
// It checks no signatures and uses no clock. Its results have a kind, a place and a date, and no
// other part of a value, so messages can show them for Secrets too.
package expiry

import (
	"cmp"
	"crypto/x509"
	"encoding/base64"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/internal/text"
)

// Kind is the kind of thing that expires, as messages name it.
type Kind string

// The kinds of things that expire.
const (
	Certificate    Kind = "certificate"
	Bundle         Kind = "CA bundle"
	SSHCertificate Kind = "SSH certificate"
	SigningKey     Kind = "OpenPGP key"
	Token          Kind = "token"
	SignedURL      Kind = "signed URL"
	License        Kind = "license"
	// Credential is the kind of a date from keys.AnnotationExpires.
	Credential Kind = "credential"
)

// Date is the time at which something stops working.
type Date struct {
	Kind Kind
	At   time.Time
	// Field is the key in a Secret or ConfigMap, or the path of a field. It is empty for keys.AnnotationExpires.
	Field string
	// Pointer is the JSON pointer of the field. Only Object sets it.
	Pointer string
	// leaf is set for a Certificate.
	leaf *x509.Certificate
}

// Serves reports whether the date is that of a certificate for the host.
func (d Date) Serves(host string) bool { return d.leaf != nil && d.leaf.VerifyHostname(host) == nil }

// In names the thing that expires, for example "certificate in Secret web/tls (tls.crt)".
func (d Date) In(object string) string {
	if d.Field == "" {
		return fmt.Sprintf("%s in %s", d.Kind, object)
	}
	return fmt.Sprintf("%s in %s (%s)", d.Kind, object, text.Line(d.Field, maxField))
}

// Sentence says that the subject expires at a time, or that it has expired.
func Sentence(subject string, at, now time.Time) string {
	verb := "expired"
	if now.Before(at) {
		verb = "expires"
	}
	return fmt.Sprintf("the %s %s on %s", subject, verb, at.UTC().Format(time.DateOnly))
}

const (
	// minValue is shorter than every value with a date. maxValue is more than a Secret can store.
	minValue, maxValue = 32, 2 << 20
	// maxMatches limits the tokens or keys of one form in a value, maxField the name of a field in messages.
	maxMatches, maxField = 64, 120
	// never is the start of the year 9999 in Unix time. RFC 5280 uses that year for "no expiration".
	never = 253370764800
)

// finders return the dates of one form in a value. Each first looks for a fixed text, which is fast.
var finders = []func(string) []Date{sshCertificates, openPGPKeys, webTokens, registryLogins, signedURLs, licenses}

// Value returns the earliest date of each kind in a value. field is its key or path.
func Value(field, value string) []Date {
	if len(value) < minValue || len(value) > maxValue {
		return nil
	}
	all := append(certificates(field, value), encodedCertificates(field, value)...)
	for _, find := range finders {
		all = append(all, find(value)...)
	}
	all = slices.DeleteFunc(all, func(d Date) bool { return d.At.Unix() <= 0 || d.At.Unix() >= never })
	for i := range all {
		all[i].Field, all[i].At = field, all[i].At.UTC()
	}
	return slices.CompactFunc(sorted(all), func(a, b Date) bool { return a.Kind == b.Kind })
}

func sorted(all []Date) []Date {
	slices.SortStableFunc(all, func(a, b Date) int {
		return cmp.Or(cmp.Compare(a.Field, b.Field), cmp.Compare(a.Kind, b.Kind), a.At.Compare(b.At))
	})
	return all
}

// Data returns the dates in the data of a Secret, sorted by key.
func Data(data map[string][]byte) (all []Date) {
	for key, value := range data {
		all = append(all, Value(key, string(value))...)
	}
	return sorted(all)
}

// Stated returns the date in keys.AnnotationExpires, if there is one. The error does not quote it.
func Stated(annotations map[string]string) ([]Date, error) {
	value, set := annotations[keys.AnnotationExpires]
	if !set || strings.HasPrefix(value, "ENC[") { // encrypted with SOPS
		return nil, nil
	}
	at := parseTime(strings.TrimSpace(value))
	switch {
	case at.Unix() <= 0:
		return nil, fmt.Errorf("annotation %s is not a date; write it as YYYY-MM-DD", keys.AnnotationExpires)
	case at.Unix() >= never:
		return nil, nil
	}
	return []Date{{Kind: Credential, At: at}}, nil
}

// parseTime reads a day or a time in ISO 8601. It returns zero for other text.
func parseTime(value string) time.Time {
	for _, layout := range []string{time.DateOnly, time.RFC3339, "2006-01-02T15:04Z07:00", "20060102T150405Z"} {
		if at, err := time.Parse(layout, value); err == nil {
			return at.UTC()
		}
	}
	return time.Time{}
}

// unix converts seconds since 1970. It returns zero if they are out of range.
func unix(seconds float64) time.Time {
	if seconds > 0 && seconds < never {
		return time.Unix(int64(seconds), 0)
	}
	return time.Time{}
}

// Object returns the dates in the fields of an object, sorted by field. It skips the metadata and the status.
func Object(object map[string]any) []Date {
	var w walker
	core := object["apiVersion"] == "v1"
	secret, configMap := core && object["kind"] == "Secret", core && object["kind"] == "ConfigMap"
	for name, value := range object {
		switch {
		case name == "metadata" || name == "status" || name == "sops":
		case secret || configMap:
			w.entries(name, value, name == "binaryData" || secret && name == "data")
		default:
			w.below(name, value)
		}
	}
	return sorted(w.found)
}

type walker struct {
	path  []string
	found []Date
}

// entries reads one part of a Secret or ConfigMap.
func (w *walker) entries(part string, content any, encoded bool) {
	entries, _ := content.(map[string]any)
	for key, entry := range entries {
		value, _ := entry.(string)
		if encoded {
			value = Decoded(value)
		}
		w.add(Value(key, value), key, part, key)
	}
}

func (w *walker) below(name string, content any) {
	w.path = append(w.path, name)
	switch v := content.(type) {
	case map[string]any:
		for key, value := range v {
			w.below(key, value)
		}
	case []any:
		for i, value := range v {
			w.below(strconv.Itoa(i), value)
		}
	case string:
		if dates := Value(name, v); len(dates) > 0 {
			w.add(dates, strings.Join(w.path, "."), w.path...)
		}
	}
	w.path = w.path[:len(w.path)-1]
}

var pointerEscapes = strings.NewReplacer("~", "~0", "/", "~1")

func (w *walker) add(dates []Date, field string, path ...string) {
	for _, d := range dates {
		d.Field = field
		for _, name := range path {
			d.Pointer += "/" + pointerEscapes.Replace(name)
		}
		w.found = append(w.found, d)
	}
}

// Decoded returns the content of a field in base64; empty if the field is invalid.
func Decoded(value string) string {
	plain, err := base64.StdEncoding.DecodeString(value)
	if err != nil {
		return ""
	}
	return string(plain)
}
