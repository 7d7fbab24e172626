// Package certtest creates certificates with given dates for tests.
package certtest

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"testing"
	"time"
)

// Certificate is a certificate with its key.
type Certificate struct {
	// PEM is the certificate without the key.
	PEM      string
	template *x509.Certificate
	key      ed25519.PrivateKey
}

// CA returns a self-signed CA.
func CA(t testing.TB, name string, end time.Time) *Certificate {
	t.Helper()
	return sign(t, nil, &x509.Certificate{Subject: pkix.Name{CommonName: name}, NotAfter: end, IsCA: true, BasicConstraintsValid: true})
}

// Leaf returns a certificate for a host, signed by c.
func (c *Certificate) Leaf(t testing.TB, host string, end time.Time) *Certificate {
	t.Helper()
	return sign(t, c, &x509.Certificate{Subject: pkix.Name{CommonName: host}, DNSNames: []string{host}, NotAfter: end})
}

func sign(t testing.TB, by *Certificate, template *x509.Certificate) *Certificate {
	t.Helper()
	public, private, err := ed25519.GenerateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	template.NotBefore = time.Unix(0, 0)
	made := &Certificate{template: template, key: private}
	if by == nil {
		by = made
	}
	der, err := x509.CreateCertificate(rand.Reader, template, by.template, public, by.key)
	if err != nil {
		t.Fatal(err)
	}
	made.PEM = string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}))
	return made
}
