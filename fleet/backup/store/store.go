// Package store keeps the files of backups in a directory, an S3 bucket or an OCI registry.
// It does not know their content. Its errors and addresses never contain credentials.
package store

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"regexp"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/types"
)

const (
	// maxBytes limits a file. It is the limit of a backup before compression.
	maxBytes = 512 << 20
	// maxNames limits a listing.
	maxNames = 1_000_000
	// timeout limits one operation on a target.
	timeout = 5 * time.Minute
	// maxRefusals is the number of failed deletions after which Prune stops.
	maxRefusals = 10
)

// target holds files by name.
type target interface {
	// put writes a file completely or not at all.
	put(ctx context.Context, e Entry, file []byte) error
	// list returns all names, also those that are not backups, in any order.
	list(ctx context.Context) ([]string, error)
	get(ctx context.Context, name string) ([]byte, error)
	// delete succeeds if the file does not exist.
	delete(ctx context.Context, name string) error
	// address names a file for users, or the target if name is empty.
	address(name string) string
}

// Store holds the backups of one management cluster and of those that replaced it.
type Store struct{ target target }

var (
	// hostLike matches the start of a URL without its scheme.
	hostLike = regexp.MustCompile(`^([a-z0-9-]+\.)+[a-z]{2,}/[^/]`)
	// drive matches the start of a path on Windows.
	drive = regexp.MustCompile(`^[A-Za-z]:([/\\]|$)`)
)

// Open checks the address of a store. It does not connect. Credentials come from the environment,
// and are read again when they change or expire.
func Open(address string) (*Store, error) {
	t, err := targetOf(address)
	if err != nil {
		return nil, err
	}
	return &Store{target: t}, nil
}

func targetOf(address string) (target, error) {
	scheme, rest, isURL := strings.Cut(address, "://")
	switch scheme = strings.ToLower(scheme); {
	case isURL && (scheme == "s3" || scheme == "oci") && strings.ContainsAny(rest, "@?#"):
		return nil, fmt.Errorf("an %s:// URL cannot have credentials, a digest or parameters. Set credentials in the environment", scheme)
	case isURL && scheme == "s3":
		return newBucket(rest)
	case isURL && scheme == "oci":
		return newRegistry(rest)
	}
	return newDirectory(address)
}

// newDirectory refuses a mistyped URL, which would otherwise become a local directory.
func newDirectory(address string) (target, error) {
	switch first, _, _ := strings.Cut(address, "/"); {
	case strings.Contains(address, "://"), address == "", strings.Contains(first, ":") && !drive.MatchString(address):
		return nil, errors.New("unknown kind of address; use a directory, s3:// or oci://")
	case hostLike.MatchString(address):
		return nil, errors.New("the address starts with a host name; put oci:// before it, or ./ for a directory")
	case first == "~":
		return nil, errors.New("the shell did not replace ~ in the address; write the full path")
	case strings.HasPrefix(address, "AGE-SECRET-KEY-"):
		return nil, errors.New("the address is a private key; name a directory or URL with backups")
	}
	return directory(address), nil
}

// Address returns the address of a backup, which Read accepts.
func (s *Store) Address(name string) string { return s.target.address(name) }

// Add writes the file of a backup. source is the UID of its management cluster.
func (s *Store) Add(ctx context.Context, takenAt time.Time, source types.UID, file []byte) (Entry, error) {
	e, ok := parseName(nameOf(takenAt, source))
	if !ok {
		return e, fmt.Errorf("the UID %q of the management cluster is not valid", source)
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	return e, s.target.put(ctx, e, file)
}

// List returns the backups, the oldest first.
func (s *Store) List(ctx context.Context) ([]Entry, error) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	names, err := s.target.list(ctx)
	if err != nil {
		return nil, err
	}
	slices.Sort(names)
	var entries []Entry
	for _, name := range slices.Compact(names) {
		if e, ok := parseName(name); ok {
			entries = append(entries, e)
		}
	}
	return entries, nil
}

// Prune deletes old backups of the management cluster that added one. It keeps the newest ones, and
// hourly and daily ones. It returns the first error.
func (s *Store) Prune(ctx context.Context, added Entry, newest int) error {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	entries, err := s.List(ctx)
	refusals := 0
	for _, e := range expired(entries, added, newest) {
		// One protected file must not keep all others.
		if failed := s.target.delete(ctx, e.Name); failed != nil {
			err = cmp.Or(err, failed)
			if refusals++; refusals == maxRefusals {
				break
			}
		}
	}
	return err
}

// Read returns the file of a backup and its address without credentials. If address is that of a
// store, Read takes the newest backup that is not from the management cluster except, and not from
// the future.
func Read(ctx context.Context, address string, except types.UID, now time.Time) (file []byte, from string, err error) {
	if info, err := os.Stat(address); err == nil && !info.IsDir() {
		file, err := readFile(address) // users may have renamed it
		return file, address, err
	}
	address, name := splitName(address)
	s, err := Open(address)
	if err != nil {
		return nil, "", err
	}
	if name == "" {
		if name, err = s.newest(ctx, except, now); err != nil {
			return nil, "", err
		}
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	file, err = s.target.get(ctx, name)
	return file, s.Address(name), err
}

// clockSkew is how far the clock of the machine that took a backup may be ahead.
const clockSkew = 10 * time.Minute

func (s *Store) newest(ctx context.Context, except types.UID, now time.Time) (string, error) {
	entries, err := s.List(ctx)
	if err != nil {
		return "", err
	}
	for _, e := range slices.Backward(entries) {
		if e.Source != except && e.TakenAt.Before(now.Add(clockSkew)) {
			return e.Name, nil
		}
	}
	return "", fmt.Errorf("%s has no backup of another management cluster", s.Address(""))
}

// problem is an error whose text has no credentials and nothing from a server.
type problem string

func (p problem) Error() string { return string(p) }

const (
	errTooLarge problem = "it is too large for a backup"
	errTooMany  problem = "the listing is too long; delete old backups, or use the address of one backup"
)

func readAll(r io.Reader) ([]byte, error) {
	file, err := io.ReadAll(io.LimitReader(r, maxBytes+1))
	if len(file) > maxBytes {
		return nil, errTooLarge
	}
	return file, err
}
