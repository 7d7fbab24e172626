package git

import (
	"bytes"
	"errors"

	"github.com/go-git/go-git/v5/plumbing"
)

// tagObject contains the fields of an annotated tag that Refloat needs.
type tagObject struct {
	target plumbing.Hash
	name   string
}

// parseTag reads the first three lines of a tag object, in the order of Git.
func parseTag(raw []byte) (tagObject, error) {
	malformed := errors.New("the tag is malformed")
	rest := raw
	field := func(key string) (string, bool) {
		line, after, ok := bytes.Cut(rest, []byte("\n"))
		value, has := bytes.CutPrefix(line, []byte(key+" "))
		rest = after
		return string(value), ok && has
	}
	target, ok := field("object")
	if !ok || !plumbing.IsHash(target) || len(target) != 40 {
		return tagObject{}, malformed
	}
	kind, ok := field("type")
	if !ok || (kind != "commit" && kind != "tag") {
		return tagObject{}, errors.New("the tag does not point to a commit")
	}
	name, ok := field("tag")
	if !ok || name == "" {
		return tagObject{}, malformed
	}
	return tagObject{target: plumbing.NewHash(target), name: name}, nil
}

// splitCommit separates the signature from a stored commit. The payload is every byte except the
// signature headers. The commit is not parsed and written again, because this could change signed
// bytes.
func splitCommit(raw []byte) (payload, signature []byte, err error) {
	found, inSignature, inOther := 0, false, false
	rest := raw
	for line := range bytes.Lines(raw) {
		rest = rest[len(line):]
		continued := line[0] == ' '
		switch {
		case continued && inSignature:
			signature = append(signature, line[1:]...)
			continue
		case continued && inOther:
			continue
		}
		inSignature, inOther = false, false
		if value, ok := bytes.CutPrefix(line, []byte("gpgsig ")); ok {
			found++
			inSignature = true
			signature = append(signature, value...)
			continue
		}
		if bytes.HasPrefix(line, []byte("gpgsig-")) { // for another hash function
			inOther = true
			continue
		}
		payload = append(payload, line...)
		if line[0] == '\n' { // the message follows
			payload = append(payload, rest...)
			break
		}
	}
	if found > 1 {
		return nil, nil, errors.New("the commit has more than one signature")
	}
	return payload, signature, nil
}

// splitTag separates the signature from the end of a tag's message.
func splitTag(raw []byte) (payload, signature []byte) {
	start, at := -1, 0
	for line := range bytes.Lines(raw) {
		if bytes.HasPrefix(line, []byte(openPGPArmor)) || bytes.HasPrefix(line, []byte(sshArmor)) {
			start = at
		}
		at += len(line)
	}
	if start < 0 {
		return raw, nil
	}
	return raw[:start], raw[start:]
}
