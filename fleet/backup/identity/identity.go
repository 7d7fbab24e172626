// Package identity stores the CA keys of a cluster in a file: encrypted with age, after a plain-text
// header.
package identity

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"filippo.io/age"
	"filippo.io/age/armor"
	"sigs.k8s.io/cluster-api/util/secret"

	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery/steps"
)

// Header describes the content of a file. It is stored in plain text and again in the encrypted
// part. A file with a changed header cannot be opened.
type Header struct {
	// Plan is the namespace/name of the cluster's plan.
	Plan string `json:"plan"`
	// Cluster is the name of the cluster.
	Cluster string `json:"cluster"`
	// Authority is the fingerprint of the certificate of the cluster CA, which expires at Expires.
	Authority string `json:"authority"`
	Expires   string `json:"expires"`
	Exported  string `json:"exported"`
}

type sealed struct {
	Header Header      `json:"header"`
	Parts  capi.CAKeys `json:"parts"`
}

const (
	magic   = "Refloat-CA-Keys: "
	version = "1"
	// maxPlain limits the size of the decrypted part, in bytes.
	maxPlain = 4 << 20
)

// NewHeader returns the header for a cluster's CA keys, or an error if they are incomplete.
func NewHeader(plan, cluster string, id capi.CAKeys, now time.Time) (Header, error) {
	authority, err := check(id)
	if err != nil {
		return Header{}, err
	}
	return Header{
		Plan: plan, Cluster: cluster, Authority: steps.Fingerprint(id[string(secret.ClusterCA)][secret.TLSCrtDataName]),
		Expires: authority.NotAfter.UTC().Format(time.RFC3339), Exported: now.UTC().Format(time.RFC3339),
	}, nil
}

// lines returns the fields of the header in the order in which they are written.
func (h *Header) lines() []struct {
	name  string
	value *string
} {
	return []struct {
		name  string
		value *string
	}{{"Plan", &h.Plan}, {"Cluster", &h.Cluster}, {"Authority", &h.Authority}, {"Expires", &h.Expires}, {"Exported", &h.Exported}}
}

// Seal encrypts CA keys for the recipients.
func Seal(h Header, id capi.CAKeys, recipients []age.Recipient) ([]byte, error) {
	plain, err := json.Marshal(sealed{Header: h, Parts: id})
	if err != nil {
		return nil, errors.New("the CA keys cannot be encoded") // the cause could quote the keys
	}
	var out bytes.Buffer
	out.WriteString(magic + version + "\n")
	for _, l := range h.lines() {
		fmt.Fprintf(&out, "%s: %s\n", l.name, *l.value)
	}
	out.WriteString("\n")
	armored := armor.NewWriter(&out)
	w, err := age.Encrypt(armored, recipients...)
	if err != nil {
		return nil, fmt.Errorf("these recipients cannot be combined in one file: %w", err)
	}
	if _, err := w.Write(plain); err != nil {
		return nil, err
	}
	if err := errors.Join(w.Close(), armored.Close()); err != nil {
		return nil, err
	}
	return out.Bytes(), nil
}

var errDamaged = errors.New("it is incomplete or damaged; use another copy")

// Open decrypts a file with the private keys of recipients. The error is one sentence without the
// name of the file.
func Open(file []byte, keys ...age.Identity) (Header, capi.CAKeys, error) {
	h, armored, err := read(file)
	if err != nil {
		return h, nil, err
	}
	plain, err := unseal(armored, keys)
	if err != nil {
		return h, nil, err
	}
	var content sealed
	if json.Unmarshal(plain, &content) != nil {
		return h, nil, errDamaged
	}
	if content.Header != h {
		return h, nil, errors.New("its header was changed: the encrypted part is for another plan, cluster or cluster CA")
	}
	if _, err := check(content.Parts); err != nil {
		return h, nil, err
	}
	if steps.Fingerprint(content.Parts[string(secret.ClusterCA)][secret.TLSCrtDataName]) != h.Authority {
		return h, nil, errors.New("its cluster CA does not match its header")
	}
	return h, content.Parts, nil
}

func read(file []byte) (Header, []byte, error) {
	var h Header
	first, rest, _ := strings.Cut(string(file), "\n")
	found, ours := strings.CutPrefix(strings.TrimRight(first, "\r"), magic)
	switch {
	case !ours:
		return h, nil, errors.New("it was not written by 'refloat cluster ca export'")
	case found != version:
		return h, nil, fmt.Errorf("it has format %.20q, which this version of Refloat does not know; use a newer version", found)
	}
	for _, l := range h.lines() {
		var line string
		line, rest, _ = strings.Cut(rest, "\n")
		value, ok := strings.CutPrefix(strings.TrimRight(line, "\r"), l.name+": ")
		if !ok {
			return h, nil, errDamaged
		}
		*l.value = value
	}
	return h, []byte(rest), nil
}

func unseal(armored []byte, keys []age.Identity) ([]byte, error) {
	r, err := age.Decrypt(armor.NewReader(bytes.NewReader(armored)), keys...)
	if _, foreign := errors.AsType[*age.NoIdentityMatchError](err); foreign {
		return nil, errors.New("none of the given age identities can decrypt it")
	}
	if err != nil {
		return nil, errDamaged
	}
	plain, err := io.ReadAll(io.LimitReader(r, maxPlain+1))
	if err != nil || len(plain) > maxPlain {
		return nil, errDamaged
	}
	return plain, nil
}

// check checks that all parts exist and that keys match their certificates. It returns the
// certificate of the cluster CA.
func check(id capi.CAKeys) (*x509.Certificate, error) {
	if err := id.Check(); err != nil {
		return nil, err
	}
	for _, purpose := range []secret.Purpose{secret.ClusterCA, secret.EtcdCA, secret.FrontProxyCA, secret.APIServerEtcdClient} {
		part, has := id[string(purpose)]
		if !has || len(part[secret.TLSKeyDataName]) == 0 {
			continue // the cluster uses an external etcd
		}
		if _, err := tls.X509KeyPair(part[secret.TLSCrtDataName], part[secret.TLSKeyDataName]); err != nil {
			return nil, fmt.Errorf("key and certificate of its %s do not match", purpose)
		}
	}
	block, _ := pem.Decode(id[string(secret.ClusterCA)][secret.TLSCrtDataName])
	if block == nil {
		return nil, errDamaged
	}
	return x509.ParseCertificate(block.Bytes)
}

// Expired reports whether the cluster CA has expired.
func (h Header) Expired(now time.Time) bool {
	expires, err := time.Parse(time.RFC3339, h.Expires)
	return err != nil || !now.Before(expires)
}

// Recipients parses public age keys (age1…). Errors do not quote the input, because the user may
// have passed a private key by mistake.
func Recipients(texts []string) ([]age.Recipient, error) {
	var out []age.Recipient
	for _, text := range slices.Compact(slices.Sorted(slices.Values(texts))) {
		r, err := age.ParseRecipients(strings.NewReader(strings.TrimSpace(text)))
		if err != nil {
			return nil, errors.New("a recipient is not a public age key (age1…)")
		}
		out = append(out, r...)
	}
	return out, nil
}
