//go:build real

package point

import (
	"bytes"
	"crypto/rand"
	"errors"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"

	_ "github.com/refloat-dev/refloat/internal/allowlocal"
	"github.com/refloat-dev/refloat/internal/store"
)

func needed(t *testing.T, variable string) string {
	if os.Getenv(variable) == "" {
		t.Fatalf("%s is not set: run make test-real SUITE=stores", variable)
	}
	return os.Getenv(variable)
}

func openLibrary(t *testing.T, address string) *Library {
	files, err := store.Open(address)
	must(t, err)
	return New(files.Immutable(), newKey(t))
}

// pruned deletes all that it may, and returns how many points and files are left.
func pruned(t *testing.T, l *Library) (points, files int) {
	t.Helper()
	for range 2 {
		must(t, l.Prune(t.Context(), Retention{Count: 1}, start.Add(100*day)))
	}
	entries, err := l.List(t.Context(), shopID)
	blobs, failed := l.files.List(t.Context(), l.key.blobPrefix())
	must(t, errors.Join(err, failed))
	return len(entries), len(entries) + len(blobs)
}

func TestRealServers(t *testing.T) {
	for address := range strings.FieldsSeq(needed(t, "REFLOAT_TEST_TARGETS")) {
		t.Run(address[:strings.Index(address, ":")], func(t *testing.T) {
			l := openLibrary(t, address+"/points-"+strings.ToLower(rand.Text()))
			if used, err := InUse(t.Context(), l.files); used || err != nil {
				t.Fatalf("a new store is in use: %t, %v", used, err)
			}
			first := pointOn(0)
			first.Inputs.Files["chart old"] = []byte("only in the first point")
			add(t, l, first, pointOn(1), pointOn(2))
			entries, err := l.List(t.Context(), shopID)
			must(t, err)
			if points, files := pruned(t, l); points != 1 || files != 1+len(entries[0].blobs) {
				t.Errorf("%d points and %d files are left", points, files)
			}
			wantWhole(t, l, pointOn(2))
		})
	}
}

// lockedBucket is a bucket with Object Lock, and a client with all rights.
type lockedBucket struct {
	*testing.T
	client *minio.Client
	name   string
}

func newLockedBucket(t *testing.T, name string) lockedBucket {
	client, err := minio.New(strings.TrimPrefix(needed(t, "AWS_ENDPOINT_URL"), "http://"), &minio.Options{Creds: credentials.NewEnvAWS()})
	must(t, err)
	must(t, client.MakeBucket(t.Context(), name, minio.MakeBucketOptions{ObjectLocking: true}))
	return lockedBucket{t, client, name}
}

func (b lockedBucket) retain(days uint) {
	must(b.T, b.client.SetObjectLockConfig(b.Context(), b.name, new(minio.Compliance), &days, new(minio.Days)))
}

func (b lockedBucket) versions() (all []minio.ObjectInfo) {
	for o := range b.client.ListObjectsIter(b.Context(), b.name, minio.ListObjectsOptions{WithVersions: true, Recursive: true}) {
		must(b.T, o.Err)
		all = append(all, o)
	}
	return all
}

func TestRealObjectLockOutlastsAnAttacker(t *testing.T) {
	b, ctx := newLockedBucket(t, "attacked"), t.Context()
	b.retain(1)
	l := openLibrary(t, "s3://attacked")
	add(t, l, pointOn(0), pointOn(1))
	if points, _ := pruned(t, l); points != 2 {
		t.Errorf("%d locked points are left, want 2", points)
	}
	written := b.versions()
	for name, attack := range map[string]func(minio.ObjectInfo){
		"delete the version": func(o minio.ObjectInfo) {
			_ = b.client.RemoveObject(ctx, b.name, o.Key, minio.RemoveObjectOptions{VersionID: o.VersionID}) // it is refused
		},
		"add a delete marker": func(o minio.ObjectInfo) {
			must(t, b.client.RemoveObject(ctx, b.name, o.Key, minio.RemoveObjectOptions{}))
		},
		"overwrite": func(o minio.ObjectInfo) {
			file, err := l.key.seal(forBlob, []byte("forged"))
			must(t, err)
			_, err = b.client.PutObject(ctx, b.name, o.Key, bytes.NewReader(file), int64(len(file)), minio.PutObjectOptions{SendContentMd5: true})
			must(t, err)
		},
	} {
		t.Log(name)
		for _, o := range written {
			attack(o)
		}
		wantWhole(t, l, pointOn(1))
	}
	add(t, l, pointOn(2))
	if points, _ := pruned(t, l); points != 3 {
		t.Errorf("%d locked points are left, want 3", points)
	}
	wantWhole(t, l, pointOn(2))
}

func TestRealObjectLockIsRenewedAndEnds(t *testing.T) {
	b, ctx := newLockedBucket(t, "renewed"), t.Context()
	l := openLibrary(t, "s3://renewed")
	add(t, l, pointOn(0), pointOn(1)) // without a retention, they are like points whose locks have ended
	must(t, b.client.PutObjectLegalHold(ctx, b.name, b.versions()[len(b.versions())-1].Key, minio.PutObjectLegalHoldOptions{Status: new(minio.LegalHoldEnabled)}))

	b.retain(30)
	l = New(openLibrary(t, "s3://renewed").files, l.key) // it reads the new setting
	add(t, l, pointOn(2))
	if points, _ := pruned(t, l); points != 2 {
		t.Errorf("%d points are left, want the last one and the one on hold", points)
	}
	for _, o := range b.versions() {
		if _, until, err := b.client.GetObjectRetention(ctx, b.name, o.Key, o.VersionID); err != nil || until == nil || until.Before(time.Now().Add(29*day)) {
			_ = b.client.RemoveObject(ctx, b.name, o.Key, minio.RemoveObjectOptions{VersionID: o.VersionID}) // the hold refuses it
		}
	}
	wantWhole(t, l, pointOn(2))
}
