package gitops

import (
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"sync"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/redact"
	"github.com/refloat-dev/refloat/manifests/source"
)

// Screen keeps a pull request from sending bootstrap Secrets or decrypted values to its author. It
// skips each source whose address, name or version has such a value.
type Screen struct {
	// Trusted, unless it is nil, are the only repositories that are read if there are such values.
	// That also covers values that the manifests have encoded or cut up, and credentials.
	Trusted []string
}

// screening applies a Screen to one expansion. A nil *screening allows everything.
type screening struct {
	Screen
	files fs.FS
	// private has the given values, and opened those that were decrypted so far.
	private, opened *redact.Texts
	given           bool

	mu    sync.Mutex
	asked []string
}

func newScreening(o Options, files fs.FS, opened *redact.Texts) *screening {
	if o.Screen == nil {
		return nil
	}
	s := &screening{Screen: *o.Screen, files: files, private: &redact.Texts{}, opened: opened}
	for _, secret := range o.BootstrapSecrets {
		for _, value := range secret.Data {
			if secret.Kind == "Secret" {
				s.given = true
				s.private.Add(redact.In(value)...)
			}
		}
	}
	return s
}

// check returns a SkippedError if a repository must not be asked. more are the other texts of the request.
func (s *screening) check(repository string, proxied bool, more ...string) error {
	if s == nil || !s.given {
		return nil
	}
	skip := func(format string, args ...any) error {
		return &manifests.SkippedError{Err: fmt.Errorf(format, args...)}
	}
	for _, part := range append(more, repository) {
		if redact.Output(part, s.private, s.opened) != redact.Output(part) && !s.inRepository(part) {
			return skip("is not fetched, because its address or version contains the value of a Secret. " +
				"Take that value from a ConfigMap, or check it with refloat plan")
		}
	}
	repository = source.Address(repository)
	if s.Trusted != nil && (proxied || !slices.Contains(s.Trusted, repository)) {
		return skip("is not fetched, because the base commit does not read its source, which could receive the given Secrets. " +
			"To check it, omit --bootstrap-file or --base")
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if !slices.Contains(s.asked, repository) {
		s.asked = append(s.asked, repository)
	}
	return nil
}

// inRepository reports whether a file has a text, which is then no secret. A Secret with credentials
// often has the address that they are for.
func (s *screening) inRepository(text string) (found bool) {
	_ = fs.WalkDir(s.files, ".", func(path string, entry fs.DirEntry, err error) error { // what cannot be read does not have it
		if err != nil || !entry.Type().IsRegular() {
			return err
		}
		if content, _ := fs.ReadFile(s.files, path); strings.Contains(string(content), text) {
			found = true
			return fs.SkipAll
		}
		return nil
	})
	return found
}

// allowed returns the repositories that passed the check, sorted.
func (s *screening) allowed() []string {
	if s == nil {
		return nil
	}
	s.mu.Lock() // downloads that were started in advance may still ask
	defer s.mu.Unlock()
	return slices.Sorted(slices.Values(s.asked))
}
