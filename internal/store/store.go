// Package store keeps files by name in a directory or an S3 bucket. It does not know
// their content: recovery points and backups of management clusters can share one store. Its errors and
// addresses never contain credentials.
package store

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"regexp"
	"slices"
	"strings"
	"time"
)

const (
	// MaxBytes limits a file.
	MaxBytes = 512 << 20
	// maxNames limits a listing.
	maxNames = 1_000_000
	// timeout limits one operation.
	timeout = 5 * time.Minute
)

// target is one kind of storage. Its methods are those of Store.
type target interface {
	put(ctx context.Context, name string, file []byte) error
	// list may also return names without the prefix, in any order.
	list(ctx context.Context, prefix string) ([]string, error)
	get(ctx context.Context, name string, limit int64) ([]byte, error)
	delete(ctx context.Context, name string) error
	address(name string) string
}

// Store holds files. A name must be valid as a file name and an S3 key: at most 128 letters,
// digits, dots and hyphens. One slash puts it into a folder. It is safe for concurrent use.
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
	if !isURL || !strings.EqualFold(scheme, "s3") {
		return newDirectory(address)
	}
	if strings.ContainsAny(rest, "@?#") {
		return nil, errors.New("an s3:// URL cannot have credentials or parameters. Set credentials in the environment")
	}
	return newBucket(rest)
}

// newDirectory refuses a mistyped URL, which would otherwise become a local directory.
func newDirectory(address string) (target, error) {
	switch first, _, _ := strings.Cut(address, "/"); {
	case strings.Contains(address, "://"), address == "", strings.Contains(first, ":") && !drive.MatchString(address):
		return nil, errors.New("unknown kind of address; use a directory or s3://")
	case hostLike.MatchString(address):
		return nil, errors.New("the address starts with a host name; use s3://BUCKET, or put ./ before a directory")
	case first == "~":
		return nil, errors.New("the shell did not replace ~ in the address; write the full path")
	case strings.HasPrefix(address, "AGE-SECRET-KEY-"):
		return nil, errors.New("the address is a private key; name a directory or a URL")
	}
	return directory(address), nil
}

// Address names a file for users, or the store if name is empty.
func (s *Store) Address(name string) string { return s.target.address(name) }

// Create creates the directory of a store if it does not exist. Put does not, so that a directory which is gone
// later does not pass for a new store.
func (s *Store) Create(ctx context.Context) error {
	d, ok := s.target.(directory)
	if !ok {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	return s.late(ctx, d.create(ctx))
}

// Put writes a file completely or not at all. It replaces one with the same name.
func (s *Store) Put(ctx context.Context, name string, file []byte) error {
	if len(file) > MaxBytes {
		return fmt.Errorf("%s: %w", s.Address(name), tooLarge(MaxBytes))
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	return s.late(ctx, s.target.put(ctx, name, file))
}

// Get reads a file of at most limit bytes. If it does not exist, the error is fs.ErrNotExist. If the store works
// but this file cannot be read, the error is fs.ErrInvalid. Other errors may pass.
func (s *Store) Get(ctx context.Context, name string, limit int64) (file []byte, err error) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	err = s.read(ctx, name, func() (err error) {
		file, err = s.target.get(ctx, name, limit)
		return err
	})
	return file, s.late(ctx, err)
}

// read blames a refusal on the file only if the store then answers a listing, and refuses the file again. Expired
// credentials or a failing volume give the same answers for every file.
func (s *Store) read(ctx context.Context, name string, do func() error) error {
	if err := do(); !isRefusal(err) {
		return err
	}
	if _, err := s.target.list(ctx, name); err != nil {
		return err
	}
	err := do()
	if isRefusal(err) {
		return invalid(err.Error())
	}
	return err
}

// List returns the names with a prefix, sorted. Without a prefix it enters no folder, because some belong to others, as
// lost+found does.
func (s *Store) List(ctx context.Context, prefix string) ([]string, error) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	names, err := s.target.list(ctx, prefix)
	if err != nil {
		return nil, s.late(ctx, err)
	}
	names = slices.DeleteFunc(names, func(name string) bool { return !strings.HasPrefix(name, prefix) })
	slices.Sort(names)
	return slices.Compact(names), nil
}

// Delete deletes a file. It succeeds if the file does not exist.
func (s *Store) Delete(ctx context.Context, name string) error {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	return s.late(ctx, s.target.delete(ctx, name))
}

// late replaces the error of an operation whose time is up.
func (s *Store) late(ctx context.Context, err error) error {
	if err != nil && errors.Is(ctx.Err(), context.DeadlineExceeded) {
		return fmt.Errorf("%s: %w", s.Address(""), errSlow)
	}
	return err
}

// problem is an error whose text has no credentials and nothing from a server.
type problem string

func (p problem) Error() string { return string(p) }

// Is gives a missing file the same error in all kinds of storage.
func (p problem) Is(target error) bool { return p == errNotFound && target == fs.ErrNotExist }

// invalid is a problem of one file that does not pass by itself.
type invalid string

func (i invalid) Error() string      { return string(i) }
func (invalid) Is(target error) bool { return target == fs.ErrInvalid }

// refusal is a problem that one file or the whole store can have.
type refusal string

func (r refusal) Error() string { return string(r) }

func isRefusal(err error) bool {
	_, is := errors.AsType[refusal](err)
	return is
}

const (
	errNotFound problem = "not found"
	errSlow     problem = "it does not answer in time. Check its server or volume, and the network"
	errTooMany  problem = "the listing is too long; delete old files"
)

func tooLarge(limit int64) error { return invalid(fmt.Sprintf("it has more than %d MiB", limit>>20)) }

// readAll reads nothing if the announced size is over the limit.
func readAll(r io.Reader, size, limit int64) ([]byte, error) {
	if size > limit {
		return nil, tooLarge(limit)
	}
	file, err := io.ReadAll(io.LimitReader(r, limit+1))
	if int64(len(file)) > limit {
		return nil, tooLarge(limit)
	}
	return file, err
}
