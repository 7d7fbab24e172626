//go:build real

package data

import (
	"context"
	"crypto/sha256"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"

	"github.com/refloat-dev/refloat/e2e/support/testenv/user"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
	"github.com/refloat-dev/refloat/providers/local/process"
)

const (
	bucket = "backups"
	// The identities of the S3 server. The secret key of each is its name and keySuffix.
	production, drill = "production", "drill"
	keySuffix         = "-only-for-tests"
	identities        = `{"identities": [
		{"name": "production", "credentials": [{"accessKey": "production", "secretKey": "production-only-for-tests"}],
			"actions": ["Admin", "Read", "List", "Tagging", "Write"]},
		{"name": "drill", "credentials": [{"accessKey": "drill", "secretKey": "drill-only-for-tests"}],
			"actions": ["Read", "List"]}]}`
)

// store is an S3 server with one bucket.
type store struct {
	t      testing.TB
	dir    string
	port   int
	server process.Record
}

// newStore starts the server, and does not wait for it.
func newStore(t testing.TB, dir string) *store {
	// The server needs eight ports. These are below those that the system hands out.
	s := &store{t: t, dir: dir, port: 19000 + os.Getpid()%90*10}
	for !controlplane.PortFree(s.port) {
		s.port += 10
	}
	must(t, os.MkdirAll(dir, 0o700))
	must(t, os.WriteFile(filepath.Join(dir, "identities.json"), []byte(identities), 0o600))
	s.launch()
	t.Cleanup(s.removeSockets)
	return s
}

// removeSockets removes the socket that SeaweedFS 4.18 creates in /tmp for each gRPC port. A killed server leaves them.
func (s *store) removeSockets() {
	for i, server := range []string{"s3", "master", "volume", "filer"} {
		_ = os.Remove(fmt.Sprintf("/tmp/seaweedfs-%s-grpc-%d.sock", server, s.port+2*i+1)) // it is missing if the server did not start
	}
}

func (s *store) launch() {
	script, err := filepath.Abs("../../../hack/seaweedfs.sh")
	must(s.t, err)
	s.server, _, err = process.Start(s.t.Context(), s.dir, process.Spec{
		Name: "seaweedfs", Path: "/bin/sh", Env: []string{"PATH=" + os.Getenv("PATH")},
		Args: []string{"sh", script, s.dir, strconv.Itoa(s.port), "-master.peers", "none", "-s3.config", filepath.Join(s.dir, "identities.json")},
	}, time.Now())
	must(s.t, err)
}

// await returns when the bucket exists and files can be written and read. It leaves the bucket as it is.
func (s *store) await() {
	s.t.Helper()
	client := s.client(production)
	user.Eventually(s.t, "the S3 server, with its log in "+s.server.LogPath(), func(ctx context.Context) error {
		for _, name := range []string{bucket, "probe"} {
			if exists, _ := client.BucketExists(ctx, name); !exists {
				if err := client.MakeBucket(ctx, name, minio.MakeBucketOptions{}); err != nil {
					return err
				}
			}
		}
		return s.put(ctx, production, "probe", "ready")
	})
}

// stop kills the server. It keeps its files.
func (s *store) stop() { must(s.t, s.server.Stop(s.t.Context(), 0)) }

// restart starts the server with other identities. It returns when the bucket can be read.
func (s *store) restart(identities string) {
	s.stop()
	must(s.t, os.WriteFile(filepath.Join(s.dir, "identities.json"), []byte(identities), 0o600))
	s.launch()
	user.Eventually(s.t, "the S3 server", func(ctx context.Context) error {
		file, err := s.client(production).GetObject(ctx, "probe", "ready", minio.GetObjectOptions{})
		if err == nil {
			_, err = io.ReadAll(file)
		}
		return err
	})
}

// empty deletes all objects of the bucket.
func (s *store) empty() {
	for key := range s.list() {
		must(s.t, s.client(production).RemoveObject(s.t.Context(), bucket, key, minio.RemoveObjectOptions{}))
	}
}

// start starts the server again after stop.
func (s *store) start() {
	s.launch()
	s.await()
}

// url returns the address of the server for pods.
func (s *store) url() string { return fmt.Sprintf("http://%s:%d", controlplane.RouterIP, s.port) }

func (s *store) client(identity string) *minio.Client {
	client, err := minio.New(fmt.Sprint("127.0.0.1:", s.port), &minio.Options{
		Creds: credentials.NewStaticV4(identity, identity+keySuffix, ""), Region: "us-east-1", MaxRetries: 1,
	})
	must(s.t, err)
	return client
}

func (s *store) put(ctx context.Context, identity, bucket, key string) error {
	_, err := s.client(identity).PutObject(ctx, bucket, key, strings.NewReader(key), int64(len(key)), minio.PutObjectOptions{DisableContentSha256: true})
	return err
}

// list returns the size and the checksum of each object of the bucket, by key.
func (s *store) list() map[string]string {
	s.t.Helper()
	client, all := s.client(production), map[string]string{}
	for o := range client.ListObjectsIter(s.t.Context(), bucket, minio.ListObjectsOptions{Recursive: true}) {
		must(s.t, o.Err)
		content, err := client.GetObject(s.t.Context(), bucket, o.Key, minio.GetObjectOptions{})
		must(s.t, err)
		sum := sha256.New()
		size, err := io.Copy(sum, content)
		must(s.t, err)
		must(s.t, content.Close())
		all[o.Key] = fmt.Sprintf("%d bytes, sha256 %x", size, sum.Sum(nil))
	}
	return all
}

// TestStore checks what the other tests assume of the S3 server.
func TestStore(t *testing.T) {
	s := newStore(t, user.New(t).Dir)
	s.await()
	for key, allowed := range map[string]bool{"velero/restores/a/log": false, "velero/backups/a/log": false, "postgres/db/wals/a": false} {
		if err := s.put(t.Context(), drill, bucket, key); (err == nil) != allowed {
			t.Errorf("a drill writes %s: %v", key, err)
		}
	}
	must(t, s.put(t.Context(), production, bucket, "kept"))
	before := s.list()
	s.stop()
	if s.put(t.Context(), production, bucket, "lost") == nil {
		t.Error("the stopped server answers")
	}
	s.start()
	if after := s.list(); len(after) != 1 || fmt.Sprint(after) != fmt.Sprint(before) {
		t.Errorf("the bucket had %v, and has %v after the restart", before, after)
	}
}
