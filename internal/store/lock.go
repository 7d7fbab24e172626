package store

import (
	"context"
	"encoding/xml"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/minio/minio-go/v7"
)

const (
	// lockRefresh is how long the setting of a bucket is believed.
	lockRefresh = time.Minute
	// A renewed lock lasts longer than the default by lockMargin, and up to lockStep more. The margin is for
	// files that are written a little later and for clocks. The step saves most renewals.
	lockMargin, lockStep = time.Hour, 24 * time.Hour
)

// Immutable returns a store for files that never change. In a bucket with S3 Object Lock, it sees a file as
// long as any version of it exists: List ignores delete markers, Delete deletes the versions and leaves those that
// are locked without an error, and Search finds the version that was overwritten. Other stores stay as they are.
func (s *Store) Immutable() *Store {
	if b, ok := s.target.(bucket); ok {
		return &Store{target: &lockable{bucket: b}}
	}
	return s
}

// Search passes the versions of a locked file to accept, the newest first, until that returns true. With renew,
// it then locks that version for as long as a new file. Without Object Lock, it finds nothing. A version that
// cannot be read is an error only if no other one is accepted. The limit and the errors are those of Get.
func (s *Store) Search(ctx context.Context, name string, limit int64, renew bool, accept func(file []byte) bool) (found bool, err error) {
	b, ok := s.target.(*lockable)
	if !ok {
		return false, nil
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	err = s.read(ctx, name, func() (err error) {
		found, err = b.search(ctx, name, limit, renew, accept)
		return err
	})
	return found, s.late(ctx, err)
}

// objectLock is the setting of a bucket. mode and period are empty if it has no default retention.
type objectLock struct {
	enabled bool
	mode    minio.RetentionMode
	period  time.Duration
}

// lockable is a bucket that may have Object Lock.
type lockable struct {
	bucket
	mu     sync.Mutex
	known  objectLock
	readAt time.Time
}

func (b *lockable) lock(ctx context.Context) (lock objectLock, err error) {
	b.mu.Lock()
	lock, age := b.known, time.Since(b.readAt)
	b.mu.Unlock()
	if age < lockRefresh {
		return lock, nil
	}
	err = b.with(ctx, "", func(c minio.Core) error {
		enabled, mode, count, unit, err := c.GetObjectLockConfig(ctx, b.name)
		if lock = (objectLock{enabled: enabled == "Enabled"}); mode != nil && count != nil && unit != nil {
			lock.mode, lock.period = *mode, time.Duration(*count)*24*time.Hour
			if *unit == minio.Years {
				lock.period *= 366
			}
		}
		if _, other := errors.AsType[xml.UnmarshalError](err); other || refused(err) {
			return nil // the bucket or the server has no Object Lock, or the credentials are not meant for it
		}
		return err
	})
	if err == nil {
		b.mu.Lock()
		defer b.mu.Unlock()
		b.known, b.readAt = lock, time.Now()
	}
	return lock, err
}

// refused reports whether the server would give the same error again.
func refused(err error) bool { return refuses(minio.ToErrorResponse(err).StatusCode) }

func (b *lockable) list(ctx context.Context, prefix string) ([]string, error) {
	lock, err := b.lock(ctx)
	if err != nil {
		return nil, err
	}
	return b.names(ctx, prefix, lock.enabled)
}

// eachVersion calls do for the versions and delete markers of a file, the newest first, until that is done.
func (b *lockable) eachVersion(ctx context.Context, name string, do func(minio.Core, minio.ObjectInfo) (done bool, err error)) error {
	return b.with(ctx, name, func(c minio.Core) error {
		var all []minio.ObjectInfo
		if err := b.each(ctx, c, name, true, func(o minio.ObjectInfo) { all = append(all, o) }); err != nil {
			return err
		}
		for _, o := range all {
			if o.Key != b.prefix+name {
				continue
			}
			if done, err := do(c, o); done || err != nil {
				return err
			}
		}
		return nil
	})
}

func (b *lockable) search(ctx context.Context, name string, limit int64, renew bool, accept func([]byte) bool) (found bool, err error) {
	lock, err := b.lock(ctx)
	if err != nil || !lock.enabled {
		return false, err
	}
	var skipped error
	err = b.eachVersion(ctx, name, func(c minio.Core, o minio.ObjectInfo) (bool, error) {
		if o.IsDeleteMarker || o.Size > limit {
			return false, nil
		}
		file, err := b.getVersion(ctx, c, name, o.VersionID, limit)
		if answer := bucketAnswer(err); isRefusal(answer) {
			skipped = answer
			return false, nil
		}
		if found = err == nil && accept(file); found && renew && lock.period > 0 {
			err = b.renew(ctx, c, o, lock)
		}
		return found, err
	})
	if err == nil && !found {
		err = failed(b.address(name), skipped)
	}
	return found, err
}

func (b *lockable) renew(ctx context.Context, c minio.Core, o minio.ObjectInfo, lock objectLock) error {
	needed := time.Now().Add(lock.period + lockMargin)
	if b.lockedAt(ctx, c, o, needed) {
		return nil
	}
	until := needed.Add(lockStep).UTC().Truncate(time.Second)
	err := c.PutObjectRetention(ctx, b.name, o.Key, minio.PutObjectRetentionOptions{
		Mode:            &lock.mode,
		RetainUntilDate: &until,
		VersionID:       o.VersionID,
	})
	switch {
	case err == nil || b.lockedAt(ctx, c, o, needed): // another run may have been faster
		return nil
	case refused(err):
		return problem(fmt.Sprintf("its lock cannot be renewed, which needs s3:GetObjectRetention and s3:PutObjectRetention: %v",
			bucketAnswer(err)))
	}
	return err
}

func (b *lockable) lockedAt(ctx context.Context, c minio.Core, o minio.ObjectInfo, at time.Time) bool {
	_, until, err := c.GetObjectRetention(ctx, b.name, o.Key, o.VersionID)
	return err == nil && until != nil && until.After(at)
}

// delete stops at the first locked version. If it went on, only an attacker's later version might be left.
func (b *lockable) delete(ctx context.Context, name string) error {
	if lock, err := b.lock(ctx); err != nil {
		return err
	} else if !lock.enabled {
		return b.bucket.delete(ctx, name)
	}
	return b.eachVersion(ctx, name, func(c minio.Core, o minio.ObjectInfo) (bool, error) {
		err := b.deleteVersion(ctx, c, name, o.VersionID)
		if !refused(err) {
			return false, err
		}
		if b.lockedAt(ctx, c, o, time.Now().Add(-lockMargin)) {
			return true, nil
		}
		hold, failed := c.GetObjectLegalHold(ctx, b.name, o.Key, minio.GetObjectLegalHoldOptions{VersionID: o.VersionID})
		if failed == nil && *hold == minio.LegalHoldEnabled {
			return true, nil
		}
		return false, err
	})
}
