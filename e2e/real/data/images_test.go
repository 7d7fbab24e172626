//go:build real

package data

import (
	"archive/tar"
	"compress/gzip"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
)

// program is a package of a module in programs.
type program struct{ module, pkg string }

// image is the recipe of an image with one layer.
type image struct {
	tag, user string
	// programs are by their paths in the image. links has the targets of symbolic links.
	programs map[string]program
	links    map[string]string
	// system are files of this machine.
	system []string
}

func imagesOf(t testing.TB, state string) []image {
	if state == velero {
		return []image{{tag: "example.com/velero:1", programs: map[string]program{
			"velero":                        {"velero", "."},
			"velero-helper":                 {"velero", "github.com/vmware-tanzu/velero/cmd/velero-helper"},
			"velero-restore-helper":         {"velero", "github.com/vmware-tanzu/velero/cmd/velero-restore-helper"},
			"plugins/velero-plugin-for-aws": {"velero", "github.com/vmware-tanzu/velero-plugin-for-aws/velero-plugin-for-aws"},
		}}}
	}
	operator := "operator/manager_" + runtime.GOARCH
	return []image{{
		tag: "example.com/cloudnative-pg:1", user: "65532", links: map[string]string{"manager": operator},
		programs: map[string]program{operator: {"cloudnative-pg", "github.com/cloudnative-pg/cloudnative-pg/cmd/manager"}},
	}, { // The plugin and its sidecar use this image, too, so that a node gets the libraries only once.
		tag: "example.com/postgresql:" + postgresVersion(t), user: "26", system: systemFiles(t),
		programs: map[string]program{"manager": {"cloudnative-pg", "github.com/cloudnative-pg/plugin-barman-cloud/cmd/manager"}},
	}}
}

// postgresVersion returns the newest major version on this machine.
func postgresVersion(t testing.TB) string {
	found, _ := filepath.Glob("/usr/lib/postgresql/*/bin/postgres")
	if len(found) == 0 {
		t.Fatal("PostgreSQL is not installed. Run make test-real SUITE=data.")
	}
	return strings.Split(found[len(found)-1], "/")[4]
}

var (
	// unused matches the large parts of Python and PostgreSQL that the tests do not need.
	unused = regexp.MustCompile(`/(test|tests|man|config-3[^/]*|lib2to3|ensurepip|pydoc_data|unittest|tkinter|_test[^/]*|_sqlite3[^/]*|_dbm[^/]*)(/|$)` +
		`|/botocore/data/([^s/][^/]*|s[^3/][^/]*|s3[^/]+)/|\.opt-\d\.pyc$`)
	library = regexp.MustCompile(`(?m)(/\S+) \(0x`)
)

// systemFiles returns the files of PostgreSQL and Barman, as Debian installs them, with their libraries.
func systemFiles(t testing.TB) []string {
	var files, programs []string
	for pattern := range strings.FieldsSeq(strings.NewReplacer("PG", "postgresql/"+postgresVersion(t), "PY", "/usr/lib/python3/dist-packages").Replace(`
		/bin/sh /usr/bin/cp /usr/bin/locale /usr/share/zoneinfo/UTC /usr/share/zoneinfo/Etc /usr/share/PG /usr/lib/PG/bin
		/usr/lib/PG/lib/plpgsql.so /usr/lib/PG/lib/dict_snowball.so /usr/lib/PG/lib/libpqwalreceiver.so
		/usr/bin/python3 /usr/lib/python3.* /usr/bin/barman-cloud-* PY/barman* PY/boto* PY/s3transfer PY/jmespath PY/dateutil
		PY/urllib3 PY/six.py PY/psycopg2 PY/pkg_resources PY/argcomplete PY/certifi PY/requests PY/idna PY/chardet PY/charset_normalizer`)) {
		roots, _ := filepath.Glob(pattern)
		for _, root := range roots {
			must(t, filepath.WalkDir(root, func(path string, _ fs.DirEntry, err error) error {
				if info, broken := os.Stat(path); broken == nil && !info.IsDir() && !unused.MatchString(path) {
					files = append(files, path)
					if strings.HasSuffix(path, ".so") || strings.Contains(path, "/bin/") {
						programs = append(programs, path)
					}
				}
				return err
			}))
		}
	}
	out, _ := exec.CommandContext(t.Context(), "ldd", programs...).Output() // it fails for the scripts among them
	for _, match := range library.FindAllStringSubmatch(string(out), -1) {
		files = append(files, match[1])
	}
	slices.Sort(files)
	return slices.Compact(files)
}

// key is a digest of the inputs of the image.
func (i image) key(t testing.TB) string {
	sum := sha256.New()
	fmt.Fprintln(sum, i, runtime.Version())
	sources := []string{"images_test.go"}
	for _, at := range slices.Sorted(maps.Keys(i.programs)) {
		files, _ := filepath.Glob(filepath.Join("programs", i.programs[at].module, "*"))
		sources = append(sources, files...)
	}
	for _, file := range sources {
		fmt.Fprintln(sum, read(t, file))
	}
	for _, file := range i.system {
		info, err := os.Stat(file)
		must(t, err)
		fmt.Fprintln(sum, info.Size(), info.ModTime().Unix())
	}
	return fmt.Sprintf("%.8x", sum.Sum(nil))
}

// archive returns the file of the image, which it builds unless the cache has it.
func (i image) archive(t testing.TB) string {
	cache, err := os.UserCacheDir()
	must(t, err)
	tag := name.MustParseReference("example.com/image:1")
	base, _, _ := strings.Cut(filepath.Base(i.tag), ":")
	dir := filepath.Join(cache, "refloat", "test-data", base)
	file := filepath.Join(dir, i.key(t)+".tar")
	if _, err := os.Stat(file); err == nil {
		return file
	}
	t.Logf("building %s; with an empty compiler cache this takes up to 15 minutes", i.tag)
	stale, _ := filepath.Glob(filepath.Join(dir, "*.tar*"))
	for _, old := range stale {
		must(t, os.Remove(old))
	}
	// Unpacking takes a new node longer than copying, so nothing is compressed.
	layer, err := tarball.LayerFromFile(i.layer(t, dir), tarball.WithCompressionLevel(gzip.NoCompression))
	must(t, err)
	config := v1.Config{Entrypoint: []string{"/manager"}, User: i.user, WorkingDir: "/", Env: []string{"PATH=/usr/bin:/bin"}}
	if i.system != nil {
		config.Env[0] += ":/usr/lib/postgresql/" + postgresVersion(t) + "/bin"
	}
	built, err := mutate.ConfigFile(empty.Image, &v1.ConfigFile{OS: "linux", Architecture: runtime.GOARCH, RootFS: v1.RootFS{Type: "layers"}, Config: config})
	must(t, err)
	built, err = mutate.AppendLayers(built, layer)
	must(t, err)
	must(t, tarball.WriteToFile(file+".new", tag, built))
	must(t, os.Rename(file+".new", file))
	return file
}

// layer builds the programs into dir, and returns a tar file with all files of the image.
func (i image) layer(t testing.TB, dir string) string {
	out, err := os.Create(filepath.Join(t.TempDir(), "layer.tar"))
	must(t, err)
	files := tar.NewWriter(out)
	const users = "root:x:0:0::/root:/bin/sh\npostgres:x:26:26::/var/lib/postgresql:/bin/sh\n"
	must(t, files.WriteHeader(&tar.Header{Name: "tmp/", Typeflag: tar.TypeDir, Mode: 0o1777}))
	must(t, files.WriteHeader(&tar.Header{Name: "etc/passwd", Mode: 0o644, Size: int64(len(users))}))
	_, err = io.WriteString(files, users)
	must(t, err)
	for at, p := range i.programs {
		built := filepath.Join(dir, filepath.Base(at))
		// Without optimization, the compiler needs half the time.
		goCommand(t, p.module, "build", "-buildvcs=false", "-trimpath", "-gcflags=all=-N -l -dwarf=false", "-ldflags=-s -w", "-o", built, p.pkg)
		must(t, addFile(files, at, built))
	}
	for at, target := range i.links {
		must(t, files.WriteHeader(&tar.Header{Name: at, Typeflag: tar.TypeSymlink, Linkname: target, Mode: 0o777}))
	}
	for _, file := range i.system {
		must(t, addFile(files, file[1:], file))
	}
	must(t, errors.Join(files.Close(), out.Close()))
	return out.Name()
}

// addFile keeps the time of the file, because Python compiles a module again if that has changed.
func addFile(files *tar.Writer, at, source string) error {
	in, err := os.Open(source)
	if err != nil {
		return err
	}
	defer in.Close()
	info, err := in.Stat()
	if err == nil {
		err = files.WriteHeader(&tar.Header{Name: at, Mode: 0o755, Size: info.Size(), ModTime: info.ModTime().Truncate(time.Second)})
	}
	if err == nil {
		_, err = io.Copy(files, in)
	}
	return err
}

// goCommand runs go in a module of programs, and returns its output.
func goCommand(t testing.TB, module string, args ...string) string {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), "go", args...)
	cmd.Dir, cmd.Stderr = filepath.Join("programs", module), os.Stderr
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0", "GOGC=400", "GOFLAGS=")
	out, err := cmd.Output()
	must(t, err)
	return strings.TrimSpace(string(out))
}
