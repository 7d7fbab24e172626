// Package store names, finds and expires the backups of management clusters in a store. It does not
// know their content.
package store

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/internal/store"
)

// maxRefusals is the number of failed deletions after which Prune stops.
const maxRefusals = 10

// Store holds the backups of one management cluster and of those that replaced it.
type Store struct{ files *store.Store }

// Open checks the address of a store. It does not connect.
func Open(address string) (*Store, error) {
	files, err := store.Open(address)
	if err != nil {
		return nil, err
	}
	return &Store{files: files}, nil
}

// Address returns the address of a backup, which Read accepts.
func (s *Store) Address(name string) string { return s.files.Address(name) }

// Add writes the file of a backup. source is the UID of its management cluster.
func (s *Store) Add(ctx context.Context, takenAt time.Time, source types.UID, file []byte) (Entry, error) {
	e, ok := parseName(nameOf(takenAt, source))
	if !ok {
		return e, fmt.Errorf("the UID %q of the management cluster is not valid", source)
	}
	if err := s.files.Create(ctx); err != nil {
		return e, err
	}
	return e, s.files.Put(ctx, e.Name, file)
}

// List returns the backups, the oldest first.
func (s *Store) List(ctx context.Context) ([]Entry, error) {
	names, err := s.files.List(ctx, "")
	if err != nil {
		return nil, err
	}
	var entries []Entry
	for _, name := range names {
		if e, ok := parseName(name); ok {
			entries = append(entries, e)
		}
	}
	return entries, nil
}

// Prune deletes old backups of the management cluster that added one. It keeps the newest ones, and
// hourly and daily ones. It returns the first error.
func (s *Store) Prune(ctx context.Context, added Entry, newest int) error {
	entries, err := s.List(ctx)
	refusals := 0
	for _, e := range expired(entries, added, newest) {
		// One protected file must not keep all others.
		if failed := s.files.Delete(ctx, e.Name); failed != nil {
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
		file, err := store.ReadFile(address) // users may have renamed it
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
	if file, err = s.files.Get(ctx, name, store.MaxBytes); errors.Is(err, fs.ErrNotExist) {
		err = fmt.Errorf("%w. To see the backups: refloat management list TARGET", err)
	}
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
