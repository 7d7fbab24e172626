package assets

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/providers/local/filelock"
)

const (
	// answerTimeout is short, because a closed network must not delay the build.
	answerTimeout   = 5 * time.Second
	condaTimeout    = 2 * time.Minute
	downloadTimeout = 10 * time.Minute
	maxProgram      = 512 << 20

	// condaEtcdSpec has the versions of etcd that accept the flags for Binaries.OldEtcd.
	condaEtcdSpec = "etcd>=3.4.16,<3.7"
	// condaEtcd takes the place of its version in the cache.
	condaEtcd = "conda"
)

// Sources are the places with ready-made programs. Each is tried once. Empty fields are skipped.
type Sources struct {
	// Conda is the path of micromamba or conda.
	Conda string
	// Releases is the URL of the release binaries of Kubernetes, and Images that of its registry.
	Releases, Images string
}

// Official returns conda-forge and the servers of the Kubernetes project. With EnvOffline, only earlier
// downloads are used.
func Official() *Sources {
	if Offline() {
		return &Sources{}
	}
	mamba, _ := exec.LookPath("micromamba")
	conda, _ := exec.LookPath("conda")
	return &Sources{Conda: cmp.Or(mamba, conda), Releases: "https://dl.k8s.io/release", Images: "https://registry.k8s.io"}
}

// bundle is a set of programs that must come from the same release of Kubernetes.
type bundle struct {
	title, condaPackage string
	programs            []Name
}

var controlPlane = bundle{"Kubernetes", "kubernetes-server", []Name{"kube-apiserver", "kube-controller-manager", "kube-scheduler"}}

var web = &http.Client{Timeout: downloadTimeout, Transport: httpclient.RetryReads(&http.Transport{
	Proxy: http.ProxyFromEnvironment, DialContext: (&net.Dialer{Timeout: answerTimeout}).DialContext,
	TLSHandshakeTimeout: answerTimeout, ResponseHeaderTimeout: answerTimeout, DisableKeepAlives: true,
})}

// readyMade puts the bundle into the cache and returns its version; "" if no source has one.
func (f *finder) readyMade(ctx context.Context) string {
	entries, _ := os.ReadDir(f.Cache) // Get has created it
	for _, e := range slices.Backward(entries) {
		version, ok := strings.CutPrefix(e.Name(), string(f.bundle.programs[0])+"-")
		if ok && Fits(version, f.Version) && len(f.components(version)) > 0 {
			return version
		}
	}
	for _, source := range []struct {
		name, at string
		get      func(context.Context) (string, error)
	}{{"conda-forge", f.From.Conda, f.fromConda}, {f.From.Releases, f.From.Releases, f.fromRelease}} {
		if source.at == "" || ctx.Err() != nil {
			continue
		}
		if version, err := source.get(ctx); f.reportDownload(strings.TrimSpace(f.bundle.title+" "+version), source.name, err) {
			return version
		}
	}
	return ""
}

// reportDownload prints the result of a download and reports whether it succeeded.
func (f *finder) reportDownload(what, from string, err error) bool {
	if failed, ok := errors.AsType[*url.Error](err); ok {
		err = httpclient.Unaddressed(failed)
	}
	if errors.Is(err, context.Canceled) {
		return false
	}
	if err != nil {
		f.Progress(fmt.Sprintf("Cannot download %s from %s: %s", what, from, text.Line(err.Error(), 200)))
	} else {
		f.Progress(fmt.Sprintf("Downloaded %s from %s", what, from))
	}
	return err == nil
}

// components returns the downloaded bundle of a version. It is empty if a part is missing.
func (f *finder) components(version string) map[Name]string {
	all := map[Name]string{}
	for _, name := range f.bundle.programs {
		if all[name] = f.intact(name, version); all[name] == "" {
			return map[Name]string{}
		}
	}
	return all
}

// intact returns the path of an intact program in the cache, or "".
func (f *finder) intact(name Name, version string) string {
	dir := filepath.Join(f.Cache, string(name)+"-"+version)
	if checkSealed(dir, name) != nil {
		return ""
	}
	return filepath.Join(dir, string(name))
}

// store puts the program that write creates into the cache, completely or not at all.
func (f *finder) store(ctx context.Context, name Name, version string, write func(path string) error) error {
	final := filepath.Join(f.Cache, string(name)+"-"+version)
	lock, err := filelock.Acquire(ctx, final+".lock", nil)
	if err != nil {
		return err
	}
	defer lock.Release()
	if f.intact(name, version) != "" {
		return nil
	}
	return install(final, name, func(_, output string) error { return write(output) })
}

func writeProgram(path string, content io.Reader) error {
	file, err := os.OpenFile(path, os.O_CREATE|os.O_WRONLY|os.O_TRUNC, 0o700)
	if err != nil {
		return err
	}
	_, err = io.Copy(file, http.MaxBytesReader(nil, io.NopCloser(content), maxProgram))
	return errors.Join(err, file.Close())
}

// fromConda installs the package of conda-forge. The package manager verifies its checksum.
func (f *finder) fromConda(ctx context.Context) (version string, err error) {
	ctx, cancel := context.WithTimeout(ctx, condaTimeout)
	defer cancel()
	work, err := os.MkdirTemp(f.Cache, workPrefix("conda"))
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(work)
	prefix, spec := filepath.Join(work, "env"), f.bundle.condaPackage+"="+strings.TrimPrefix(f.Version, "v")
	if f.Version == AnyVersion {
		spec = fmt.Sprintf("%s>=1.%d,<1.%d", f.bundle.condaPackage, oldest, newest+1)
	}
	// One call gets both, because reading the index of conda-forge is most of the work.
	withEtcd := f.needsEtcd && f.condaCreate(ctx, work, spec, condaEtcdSpec) == nil
	if !withEtcd {
		if err := f.condaCreate(ctx, work, spec); err != nil {
			return "", fmt.Errorf("%s cannot install %s (%w)", filepath.Base(f.From.Conda), spec, err)
		}
	}
	out, err := exec.CommandContext(ctx, filepath.Join(prefix, "bin", string(f.bundle.programs[0])), "--version").Output()
	if version = strings.TrimSpace(strings.TrimPrefix(string(out), "Kubernetes ")); err != nil || !Fits(version, f.Version) {
		return "", fmt.Errorf("%s of %s reports the version %q", f.bundle.programs[0], spec, version)
	}
	keep := func(name Name, version string) error { // the programs are linked statically
		return f.store(ctx, name, version, func(path string) error { return os.Rename(filepath.Join(prefix, "bin", string(name)), path) })
	}
	if withEtcd { // first, so that a process that finds the bundle finds etcd too
		f.reportDownload(string(etcd), "conda-forge", keep(etcd, condaEtcd))
	}
	for _, name := range f.bundle.programs {
		err = errors.Join(err, keep(name, version))
	}
	return version, err
}

// condaCreate installs packages in the directory env below work, and writes its other files below work too.
func (f *finder) condaCreate(ctx context.Context, work string, specs ...string) error {
	args := []string{
		"create", "--yes", "--quiet", "--prefix", filepath.Join(work, "env"),
		"--override-channels", "--channel", "conda-forge", "--no-deps",
	}
	cmd := exec.CommandContext(ctx, f.From.Conda, append(args, specs...)...)
	cmd.Env = append(os.Environ(), "CONDA_PKGS_DIRS="+filepath.Join(work, "packages"), "TMPDIR="+work,
		"CONDA_REGISTER_ENVS=false", "MAMBA_REGISTER_ENVS=false",
		"CONDA_REMOTE_MAX_RETRIES=0", "MAMBA_REMOTE_MAX_RETRIES=0", "CONDA_REMOTE_CONNECT_TIMEOUT_SECS=5", "MAMBA_REMOTE_CONNECT_TIMEOUT_SECS=5")
	cmd.WaitDelay = stopDelay
	err := cmd.Run()
	return cmp.Or(ctx.Err(), err)
}

// fromRelease downloads the release binaries of the Kubernetes project.
func (f *finder) fromRelease(ctx context.Context) (string, error) {
	version, err := f.release(ctx)
	if err != nil {
		return "", err
	}
	for _, name := range f.bundle.programs {
		address := fmt.Sprintf("%s/%s/bin/linux/%s/%s", f.From.Releases, version, runtime.GOARCH, name)
		if err := f.store(ctx, name, version, func(path string) error { return downloadVerified(ctx, address, path) }); err != nil {
			return version, err
		}
	}
	return version, nil
}

// release returns the patch release to download. For a minor release other than the pinned one, it
// asks for the latest.
func (f *finder) release(ctx context.Context) (string, error) {
	version, err := FullVersion(f.Version)
	if err != nil || version == KubernetesVersion || strings.Count(f.Version, ".") == 2 {
		return version, err
	}
	err = download(ctx, f.From.Releases+"/stable-"+strings.TrimPrefix(f.Version, "v")+".txt", func(body io.Reader) error {
		data, err := io.ReadAll(io.LimitReader(body, 32))
		if version = strings.TrimSpace(string(data)); err == nil && !Fits(version, f.Version) {
			return fmt.Errorf("the latest release of %s is given as %q", f.Version, version)
		}
		return err
	})
	return version, err
}

// downloadVerified compares a file with the checksum that is published beside it.
func downloadVerified(ctx context.Context, address, path string) error {
	want := make([]byte, 2*sha256.Size)
	err := download(ctx, address+".sha256", func(body io.Reader) error {
		_, err := io.ReadFull(body, want)
		return err
	})
	if err != nil {
		return err
	}
	sum := sha256.New()
	err = download(ctx, address, func(body io.Reader) error { return writeProgram(path, io.TeeReader(body, sum)) })
	if err == nil && hex.EncodeToString(sum.Sum(nil)) != string(want) {
		return fmt.Errorf("%s does not have its published checksum", filepath.Base(path))
	}
	return err
}

func download(ctx context.Context, address string, read func(io.Reader) error) error {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, address, nil)
	if err != nil {
		return err
	}
	response, err := web.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return errors.New("the server answers " + httpclient.StatusOf(response))
	}
	return read(response.Body)
}
