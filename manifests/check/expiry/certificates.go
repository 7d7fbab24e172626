package expiry

import (
	"bytes"
	"crypto/x509"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/crypto/ssh"
)

const (
	pemBegin, pemEnd = "-----BEGIN CERTIFICATE-----", "-----END CERTIFICATE-----"
	// maxCertificates is several times the size of a public trust bundle. A larger list has no date.
	maxCertificates = 1000
	// maxEncoded limits one certificate in base64.
	maxEncoded = 64 << 10
)

// spaces removes the indentation of PEM in YAML and its line breaks in JSON.
var spaces = strings.NewReplacer(" ", "", "\t", "", `\n`, "", `\r`, "")

// certificates returns the date of the PEM certificates in a value. A chain ends with its leaf or the
// issuer of the leaf. Clients may replace the certificates above with a root that they trust. A bundle
// ends with its last certificate, because any one of them may be the one that is needed. The field
// can decide which of the two the value is.
func certificates(field, value string) []Date {
	all := parseCertificates(value)
	if len(all) == 0 {
		return nil
	}
	leaf := all[0]
	issuers := slices.DeleteFunc(slices.Clone(all[1:]), func(c *x509.Certificate) bool {
		return !bytes.Equal(c.RawSubject, leaf.RawIssuer) || bytes.Equal(leaf.RawSubject, leaf.RawIssuer)
	})
	trusted := field == "ca.crt" || strings.HasSuffix(field, "caBundle")
	if len(all) > 1 && field != "tls.crt" && (trusted || leaf.IsCA || len(issuers) == 0) {
		return []Date{{Kind: Bundle, At: slices.MaxFunc(all, byEnd).NotAfter}}
	}
	first := leaf
	if len(issuers) > 0 {
		first = slices.MinFunc([]*x509.Certificate{leaf, slices.MaxFunc(issuers, byEnd)}, byEnd)
	}
	return []Date{{Kind: Certificate, At: first.NotAfter, leaf: leaf}}
}

func byEnd(a, b *x509.Certificate) int { return a.NotAfter.Compare(b.NotAfter) }

// parseCertificates skips invalid certificates, as Go's TLS clients do.
func parseCertificates(value string) (all []*x509.Certificate) {
	for range maxCertificates {
		_, rest, begins := strings.Cut(value, pemBegin)
		body, rest, ends := strings.Cut(rest, pemEnd)
		if !begins || !ends {
			return all
		}
		if value = rest; len(body) > maxEncoded {
			continue
		}
		if c, err := x509.ParseCertificate([]byte(Decoded(spaces.Replace(body)))); err == nil {
			all = append(all, c)
		}
	}
	return nil
}

// encodedPEM matches the base64 of text that starts with pemBegin.
var encodedPEM = regexp.MustCompile(`LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0t[A-Za-z0-9+/]+=*`)

// encodedCertificates finds certificates in base64, as in kubeconfigs and caBundle fields.
func encodedCertificates(field, value string) (all []Date) {
	for _, match := range matches(encodedPEM, value) {
		all = append(all, certificates(field, Decoded(match[0]))...)
	}
	return all
}

var sshCertificate = regexp.MustCompile(`-cert-v01@openssh\.com ([A-Za-z0-9+/]+=*)`)

func sshCertificates(value string) (all []Date) {
	for _, match := range matches(sshCertificate, value) {
		if len(match[1]) > maxEncoded {
			continue
		}
		key, err := ssh.ParsePublicKey([]byte(Decoded(match[1])))
		if c, ok := key.(*ssh.Certificate); ok && err == nil {
			all = append(all, Date{Kind: SSHCertificate, At: unix(float64(c.ValidBefore))})
		}
	}
	return all
}

// matches returns the first matches of a pattern that starts with a fixed text.
func matches(pattern *regexp.Regexp, value string) [][]string {
	prefix, _ := pattern.LiteralPrefix()
	at := strings.Index(value, prefix)
	if at < 0 {
		return nil
	}
	return pattern.FindAllStringSubmatch(value[at:], maxMatches)
}
