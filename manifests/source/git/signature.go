package git

import (
	"bytes"
	"errors"
	"fmt"
	"strconv"
	"time"

	"github.com/go-git/go-git/v5/plumbing"
)

const (
	openPGPArmor = "-----BEGIN PGP SIGNATURE-----"
	openPGPEnd   = "-----END PGP SIGNATURE-----"
	sshArmor     = "-----BEGIN SSH SIGNATURE-----"
	sshEnd       = "-----END SSH SIGNATURE-----"
	// maxSignatureBytes limits the size of a signature, because it is parsed before it is trusted.
	maxSignatureBytes = 64 << 10
	// maxKeyBytes and maxKeys limit the allowed keys.
	maxKeyBytes = 1 << 20
	maxKeys     = 1000
)

// Signature is a verified signature.
type Signature struct {
	// Object is the signed object: commit or tag NAME.
	Object string
	// Method is OpenPGP or SSH.
	Method string
	// Key is the fingerprint of the OpenPGP key, or of the SSH key as SHA256:….
	Key string
	// Signer is the OpenPGP user ID, or the principals in the allowed signers file.
	Signer string
	// Expires is when the signature stops being valid; zero for never.
	Expires time.Time
}

func (s Signature) String() string {
	by := s.Key
	if s.Signer != "" {
		by = s.Signer + ", " + s.Key
	}
	return fmt.Sprintf("%s signed by %s (%s)", s.Object, by, s.Method)
}

// SignatureProblem is the reason why a signature is not accepted.
type SignatureProblem string

const (
	// Unsigned means that there is no signature.
	Unsigned SignatureProblem = "Unsigned"
	// Invalid means that the signature does not match the object, or that its key is no longer
	// valid.
	Invalid SignatureProblem = "Invalid"
	// NotAllowed means that the key is not among the allowed ones.
	NotAllowed SignatureProblem = "NotAllowed"
)

// SignatureError means that the signature of an object does not satisfy Options.Verify.
type SignatureError struct {
	URL string
	// Object is "commit HASH" or "tag NAME".
	Object  string
	Problem SignatureProblem
	// Key is the signing key, with NotAllowed.
	Key    string
	Detail string
}

func (e *SignatureError) Error() string {
	at := "repository " + e.URL + ", " + e.Object
	switch e.Problem {
	case Unsigned:
		return at + " is not signed" + e.Detail + ": sign it, or disable verification"
	case NotAllowed:
		return fmt.Sprintf("%s is signed by %s, which is not among the allowed signers%s: add that key if you trust it", at, e.Key, e.Detail)
	}
	return fmt.Sprintf("%s has a signature that is not valid: %s; do not use it until you know the reason", at, e.Detail)
}

// movedTag returns the error for a tag that no longer points to the pinned commit.
func movedTag(url, ref string, now, pinned plumbing.Hash) error {
	return &SignatureError{
		URL: url, Object: ref, Problem: Invalid,
		Detail: fmt.Sprintf("the tag now points to commit %s, not to the pinned commit %s", now, pinned),
	}
}

// suits checks that the mode fits the requested reference.
func (v *Verify) suits(t *target) error {
	if v == nil {
		return nil
	}
	switch v.Mode {
	case VerifyCommit:
		return nil
	case VerifyTag, VerifyTagAndCommit:
		if !t.ref.IsTag() && t.semver == nil {
			return fmt.Errorf("verification mode %s requires a tag or a version range: set one, or use mode %s", v.Mode, VerifyCommit)
		}
		t.byTag = true
		return nil
	}
	return fmt.Errorf("unknown verification mode %q: use %s, %s or %s", v.Mode, VerifyCommit, VerifyTag, VerifyTagAndCommit)
}

// verifier checks signatures against the allowed keys. nil checks nothing.
type verifier struct {
	// url names the repository in errors.
	url     string
	mode    VerifyMode
	want    target
	openPGP openPGPKeys
	ssh     []allowedSigner
}

func newVerifier(v *Verify, want target, url string) (*verifier, error) {
	if v == nil {
		return nil, nil
	}
	made := &verifier{url: url, mode: v.Mode, want: want}
	var err error
	if made.openPGP, err = parseOpenPGPKeys(v.OpenPGPKeys); err != nil {
		return nil, err
	}
	if made.ssh, err = parseAllowedSigners(v.SSHAllowedSigners); err != nil {
		return nil, err
	}
	if len(made.openPGP) == 0 && len(made.ssh) == 0 {
		return nil, errors.New("no keys to verify signatures: add OpenPGP public keys or SSH allowed signers")
	}
	return made, nil
}

func (v *verifier) needsTag() bool { return v != nil && v.mode != VerifyCommit }

// check verifies the signatures of a fetched or cached commit.
func (v *verifier) check(got fetched) ([]Signature, error) {
	if v == nil {
		return nil, nil
	}
	raw, err := got.store.read(plumbing.CommitObject, got.commit, metadataBytes)
	if err != nil {
		return nil, fmt.Errorf("repository %s: read commit %s: %w", v.url, got.commit, err)
	}
	// The hash was verified when the pack was indexed. Local repositories are not indexed.
	if plumbing.ComputeHash(plumbing.CommitObject, raw) != got.commit {
		return nil, fmt.Errorf("repository %s: commit %s is damaged", v.url, got.commit)
	}
	var verified []Signature
	if v.mode != VerifyCommit {
		s, err := v.tag(got, committed(raw))
		if err != nil {
			return nil, err
		}
		verified = append(verified, s)
	}
	if v.mode != VerifyTag {
		s, err := v.commit(raw, got.commit)
		if err != nil {
			return nil, err
		}
		verified = append(verified, s)
	}
	return verified, nil
}

// refuse returns the result for an object whose signature is not accepted.
func (v *verifier) refuse(object string, problem SignatureProblem, detail string) (Signature, error) {
	return Signature{}, &SignatureError{URL: v.url, Object: object, Problem: problem, Detail: detail}
}

func (v *verifier) commit(raw []byte, hash plumbing.Hash) (Signature, error) {
	object := "commit " + hash.String()
	payload, signature, err := splitCommit(raw)
	if err != nil {
		return v.refuse(object, Invalid, err.Error())
	}
	return v.verify("commit", object, payload, signature, committed(raw))
}

// tag verifies the requested tag. The signature covers the name, so that an old signed tag cannot
// be used under a new name.
func (v *verifier) tag(got fetched, when time.Time) (Signature, error) {
	raw, name := v.want.signedTag(got)
	switch {
	case len(got.tags) == 0:
		return v.refuse(got.ref, Unsigned, " (it is a lightweight tag)")
	case raw == nil:
		t, _ := parseTag(got.tags[0]) // already parsed when it was fetched
		return v.refuse(got.ref, Invalid, fmt.Sprintf("the tag object belongs to another tag, %q", t.name))
	}
	payload, signature := splitTag(raw)
	return v.verify("tag "+name, "tag "+name, payload, signature, when)
}

// leads reports whether one of the tag objects is the requested tag.
func (t target) leads(tags [][]byte) bool {
	raw, _ := t.signedTag(fetched{commit: t.commit, tags: tags})
	return raw != nil
}

// signedTag returns the requested tag object, if it points to the commit.
func (t target) signedTag(got fetched) ([]byte, string) {
	byHash := map[plumbing.Hash]plumbing.Hash{}
	for _, raw := range got.tags {
		if tag, err := parseTag(raw); err == nil {
			byHash[plumbing.ComputeHash(plumbing.TagObject, raw)] = tag.target
		}
	}
	for _, raw := range got.tags {
		tag, err := parseTag(raw)
		if err != nil || !t.acceptsTag(tag.name) {
			continue
		}
		// A newly fetched reference is the exact name of the tag, even if a range was requested.
		if name := plumbing.NewTagReferenceName(tag.name).String(); got.ref != "" && got.ref != "commit" && got.ref != name {
			continue
		}
		end := tag.target
		for range maxTagChain {
			next, ok := byHash[end]
			if !ok {
				break
			}
			end = next
		}
		if end == got.commit {
			return raw, tag.name
		}
	}
	return nil, ""
}

// verify checks one signature. signed is the name of the object in the result, object the name in
// errors.
func (v *verifier) verify(signed, object string, payload, signature []byte, when time.Time) (Signature, error) {
	signature = bytes.TrimSpace(signature)
	if len(signature) == 0 {
		return v.refuse(object, Unsigned, "")
	}
	var result Signature
	err := recovered(func() (err error) {
		switch {
		case len(signature) > maxSignatureBytes:
			err = fmt.Errorf("it is larger than %d bytes", maxSignatureBytes)
		case framed(signature, openPGPArmor, openPGPEnd):
			result, err = v.openPGP.verify(payload, signature)
		case framed(signature, sshArmor, sshEnd):
			result, err = verifySSH(v.ssh, payload, signature, when)
		default:
			err = errors.New("it is not exactly one OpenPGP or SSH signature")
		}
		return err
	})
	if notAllowed, ok := errors.AsType[*SignatureError](err); ok {
		notAllowed.URL, notAllowed.Object = v.url, object
		return Signature{}, notAllowed
	}
	if err != nil {
		return v.refuse(object, Invalid, printable(err.Error()))
	}
	result.Object, result.Signer = signed, printable(result.Signer)
	return result, nil
}

// framed reports whether the text is exactly one armored block.
func framed(text []byte, begin, end string) bool {
	return bytes.HasPrefix(text, []byte(begin)) && bytes.HasSuffix(text, []byte(end)) && bytes.Count(text, []byte("-----BEGIN")) == 1
}

// committed returns the committer time of a commit.
func committed(raw []byte) time.Time {
	for line := range bytes.SplitSeq(raw, []byte("\n")) {
		if len(line) == 0 {
			break
		}
		if !bytes.HasPrefix(line, []byte("committer ")) {
			continue
		}
		fields := bytes.Fields(line[bytes.LastIndexByte(line, '>')+1:])
		if len(fields) > 0 {
			if seconds, err := strconv.ParseInt(string(fields[0]), 10, 64); err == nil {
				return time.Unix(seconds, 0).UTC()
			}
		}
	}
	return time.Time{}
}
