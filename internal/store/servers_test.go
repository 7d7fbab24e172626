package store

import (
	"crypto/md5"
	"encoding/base64"
	"encoding/pem"
	"fmt"
	"io"
	"log"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	_ "github.com/refloat-dev/refloat/internal/allowlocal"
)

// canary is the password of all servers.
const canary = "canarypassword"

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func directoryWith(t *testing.T, files map[string]string) string {
	dir := t.TempDir()
	for name, content := range files {
		must(t, os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600))
	}
	return dir
}

// page returns the two names that follow one, and the last of them if there are more.
func page(sorted []string, after string) (names []string, last string) {
	names = slices.DeleteFunc(sorted, func(name string) bool { return name <= after })
	if len(names) > 2 {
		return names[:2], names[1]
	}
	return names, ""
}

// fakeS3 has the bucket "backups". It checks the access key, but not the signature.
type fakeS3 struct {
	mu      sync.Mutex
	objects map[string][]byte
}

func (f *fakeS3) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	f.mu.Lock()
	defer f.mu.Unlock()
	fail := func(status int, code string) {
		http.Error(w, "<Error><Code>"+code+"</Code><Message>"+r.Header.Get("X-Amz-Security-Token")+"</Message></Error>", status)
	}
	bucket, key, _ := strings.Cut(r.URL.Path[1:], "/")
	body, _ := io.ReadAll(r.Body)
	sum := md5.Sum(body)
	switch {
	case !strings.HasPrefix(r.Header.Get("Authorization"), "AWS4-HMAC-SHA256 Credential=ana/"):
		fail(http.StatusForbidden, "InvalidAccessKeyId")
	case bucket == "moved":
		http.Redirect(w, r, "/backups", http.StatusMovedPermanently)
	case bucket == "cut":
		fmt.Fprint(w, "<ListBucketResult><IsTruncated>true</IsTruncated></ListBucketResult>")
	case bucket != "backups":
		fail(http.StatusNotFound, "NoSuchBucket")
	case key == "":
		keys, last := page(slices.Sorted(maps.Keys(f.objects)), r.URL.Query().Get("continuation-token"))
		fmt.Fprintf(w, "<ListBucketResult><IsTruncated>%t</IsTruncated><NextContinuationToken>%s</NextContinuationToken>", last != "", last)
		for _, key := range keys {
			rest, matches := strings.CutPrefix(key, r.URL.Query().Get("prefix"))
			if matches && !strings.ContainsAny(rest, r.URL.Query().Get("delimiter")) {
				fmt.Fprintf(w, "<Contents><Key>%s</Key></Contents>", key)
			}
		}
		fmt.Fprint(w, "</ListBucketResult>")
	case r.Method == http.MethodPut && r.Header.Get("Content-Md5") != base64.StdEncoding.EncodeToString(sum[:]):
		fail(http.StatusBadRequest, "BadDigest")
	case r.Method == http.MethodPut:
		f.objects[key] = body
	case f.objects[key] == nil:
		fail(http.StatusNotFound, "NoSuchKey")
	case r.Method == http.MethodDelete:
		delete(f.objects, key)
		w.WriteHeader(http.StatusNoContent)
	default:
		w.Header().Set("Last-Modified", "Wed, 01 Jan 2020 00:00:00 GMT")
		w.Write(f.objects[key])
	}
}

func startS3(t *testing.T) string {
	// Files under other prefixes are not part of the store.
	const other = "a-9"
	return serveS3(t, &fakeS3{objects: map[string][]byte{"eu-2/" + other: {1}, "eu/below/" + other: {1}}})
}

func serveS3(t *testing.T, handler http.Handler) string {
	server := httptest.NewUnstartedServer(handler)
	server.Config.ErrorLog = log.New(io.Discard, "", 0)
	server.StartTLS()
	t.Cleanup(server.Close)
	dir := directoryWith(t, map[string]string{"ca": string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}))})
	for _, variable := range os.Environ() {
		if name, _, _ := strings.Cut(variable, "="); strings.HasPrefix(name, "AWS_") {
			t.Setenv(name, "")
		}
	}
	for name, value := range map[string]string{
		"ENDPOINT_URL": server.URL, "CA_BUNDLE": dir + "/ca", "ACCESS_KEY_ID": "ana", "SECRET_ACCESS_KEY": canary, "SESSION_TOKEN": canary,
		"CONFIG_FILE": dir + "/none", "SHARED_CREDENTIALS_FILE": dir + "/none", "EC2_METADATA_DISABLED": "true",
	} {
		t.Setenv("AWS_"+name, value)
	}
	return "s3://backups/eu"
}
