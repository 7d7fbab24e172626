package git

import (
	"bytes"
	"errors"
	"fmt"
	"path"
	"strings"
	"time"

	"github.com/hiddeco/sshsig"
	"golang.org/x/crypto/ssh"
)

// sshNamespace is the namespace of Git signatures. Signatures with another namespace are not valid.
const sshNamespace = "git"

// allowedSigner is one line of an allowed signers file.
type allowedSigner struct {
	principals    string
	key           ssh.PublicKey
	namespaces    string // patterns; "" allows all
	after, before time.Time
}

// parseAllowedSigners reads lines of `principals [options] type key [comment]`, as ssh-keygen does,
// and lines with only a public key.
func parseAllowedSigners(texts [][]byte) ([]allowedSigner, error) {
	var all []allowedSigner
	for i, text := range texts {
		if len(text) > maxKeyBytes {
			return nil, fmt.Errorf("allowed signers %d are larger than %d bytes", i+1, maxKeyBytes)
		}
		for n, line := range strings.Split(string(text), "\n") {
			line = strings.TrimSpace(line)
			if line == "" || line[0] == '#' {
				continue
			}
			signer, err := parseAllowedSigner(line)
			if err != nil {
				return nil, fmt.Errorf("allowed signers %d, line %d: %w", i+1, n+1, err)
			}
			if all = append(all, signer); len(all) > maxKeys {
				return nil, fmt.Errorf("more than %d allowed signers", maxKeys)
			}
		}
	}
	return all, nil
}

func parseAllowedSigner(line string) (allowedSigner, error) {
	var s allowedSigner
	first, rest := cutWord(line)
	if key, _, _, _, err := ssh.ParseAuthorizedKey([]byte(line)); err == nil && first == key.Type() {
		s.key = key
		return s, nil
	}
	s.principals = strings.Trim(first, `"`)
	// The text after the principals is a line of authorized_keys with its own options.
	key, _, options, _, err := ssh.ParseAuthorizedKey([]byte(rest))
	if err != nil {
		return s, errors.New("expected: principals [options] key-type key")
	}
	s.key = key
	for _, option := range options {
		name, value, _ := strings.Cut(option, "=")
		value = strings.Trim(value, `"`)
		switch strings.ToLower(name) {
		case "namespaces":
			s.namespaces = value
		case "valid-after":
			s.after, err = parseValidity(value)
		case "valid-before":
			s.before, err = parseValidity(value)
		case "cert-authority":
			err = errors.New("cert-authority is not supported: list the keys")
		default:
			err = fmt.Errorf("unknown option %q", printable(name))
		}
		if err != nil {
			return s, err
		}
	}
	return s, nil
}

// cutWord returns the first word, which may be quoted, and the rest.
func cutWord(line string) (word, rest string) {
	end := strings.IndexAny(line, " \t")
	if strings.HasPrefix(line, `"`) {
		if quote := strings.IndexByte(line[1:], '"'); quote >= 0 {
			end = quote + 2
		}
	}
	if end < 0 || end >= len(line) {
		return line, ""
	}
	return line[:end], strings.TrimLeft(line[end:], " \t")
}

// parseValidity reads YYYYMMDD[HHMM[SS]][Z]. Times without Z are UTC too, so that they mean the
// same on every machine.
func parseValidity(text string) (time.Time, error) {
	digits := strings.TrimSuffix(text, "Z")
	for _, layout := range []string{"20060102", "200601021504", "20060102150405"} {
		if len(digits) == len(layout) {
			if t, err := time.Parse(layout, digits); err == nil {
				return t, nil
			}
		}
	}
	return time.Time{}, fmt.Errorf("time %q is not valid: use YYYYMMDD, YYYYMMDDHHMM or YYYYMMDDHHMMSS", printable(text))
}

// verifySSH checks an SSH signature. Only the error for a key that is not allowed is a *SignatureError.
func verifySSH(signers []allowedSigner, payload, signature []byte, when time.Time) (Signature, error) {
	sig, err := sshsig.Unarmor(signature)
	if err != nil {
		return Signature{}, errors.New("its SSH armor cannot be read")
	}
	key := ssh.FingerprintSHA256(sig.PublicKey)
	//nolint:staticcheck // named in order to be refused
	if sig.Signature.Format == ssh.KeyAlgoRSA || sig.Signature.Format == ssh.InsecureKeyAlgoDSA {
		return Signature{}, fmt.Errorf("SSH key %s used %s, which is not secure: sign with a newer key or program", key, sig.Signature.Format)
	}
	if err := sshsig.Verify(bytes.NewReader(payload), sig, sig.PublicKey, sig.HashAlgorithm, sshNamespace); err != nil {
		return Signature{}, fmt.Errorf("it does not match the content (SSH key %s: %w)", key, err)
	}
	refused := &SignatureError{Problem: NotAllowed, Key: "SSH key " + key}
	for _, s := range signers {
		if !bytes.Equal(s.key.Marshal(), sig.PublicKey.Marshal()) {
			continue
		}
		refused.Detail = s.objection(when)
		if refused.Detail == "" {
			return Signature{Method: MethodSSH, Key: key, Signer: s.principals}, nil
		}
	}
	return Signature{}, refused
}

// objection returns why a line does not allow a signature with its key; "" if it does.
func (s allowedSigner) objection(when time.Time) string {
	switch {
	case !s.after.IsZero() && when.Before(s.after):
		return " for commits before " + s.after.Format(time.RFC3339)
	case !s.before.IsZero() && !when.Before(s.before):
		return " for commits after " + s.before.Format(time.RFC3339)
	case s.namespaces == "":
		return ""
	}
	for pattern := range strings.SplitSeq(s.namespaces, ",") {
		if ok, err := path.Match(strings.TrimSpace(pattern), sshNamespace); err == nil && ok {
			return ""
		}
	}
	return fmt.Sprintf(" for namespace %q", sshNamespace)
}
