package assets

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"debug/buildinfo"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"time"

	"github.com/refloat-dev/refloat/internal/atomicfile"
)

// manifestFile is next to a cached program and contains its expected digest.
const manifestFile = "manifest.json"

type manifest struct {
	SHA256 string `json:"sha256"`
	Size   int64  `json:"size"`
}

// verified has the programs that this process has checked, by path. A program is checked again if
// its size or modification time changes.
var verified sync.Map

type fingerprint struct {
	size    int64
	modTime time.Time
}

// errDamaged means that a cached program has changed since it was built.
var errDamaged = errors.New("not what was built")

// seal records the digest of the program in dir, and syncs both.
func seal(dir string, program Name) error {
	record, err := manifestOf(filepath.Join(dir, string(program)))
	if err != nil {
		return err
	}
	data, err := json.Marshal(record)
	if err != nil {
		return err
	}
	if err := os.WriteFile(filepath.Join(dir, manifestFile), data, 0o600); err != nil {
		return fmt.Errorf("record the digest of %s: %w", program, err)
	}
	for _, name := range []string{string(program), manifestFile, "."} {
		if err := atomicfile.Sync(filepath.Join(dir, name)); err != nil {
			return err
		}
	}
	return nil
}

// checkSealed compares the program in dir with its record.
func checkSealed(dir string, program Name) error {
	path := filepath.Join(dir, string(program))
	info, err := os.Stat(path)
	if err != nil {
		return err
	}
	now := fingerprint{info.Size(), info.ModTime()}
	if seen, ok := verified.Load(path); ok && seen == now {
		return nil
	}
	data, err := os.ReadFile(filepath.Join(dir, manifestFile))
	if err != nil {
		return err
	}
	var want manifest
	if err := json.Unmarshal(data, &want); err != nil {
		return fmt.Errorf("%s: its record is not valid: %w", path, errDamaged)
	}
	got, err := manifestOf(path)
	if err != nil {
		return err
	}
	if got != want {
		return fmt.Errorf("%s: %w", path, errDamaged)
	}
	verified.Store(path, now)
	return nil
}

func manifestOf(path string) (manifest, error) {
	f, err := os.Open(path)
	if err != nil {
		return manifest{}, err
	}
	defer f.Close()
	h := sha256.New()
	n, err := io.Copy(h, f)
	if err != nil {
		return manifest{}, fmt.Errorf("read %s: %w", path, err)
	}
	return manifest{SHA256: hex.EncodeToString(h.Sum(nil)), Size: n}, nil
}

// checkVersion returns an error unless the program was built from the module and version of the
// recipe.
func checkVersion(ctx context.Context, r recipe, path string) error {
	info, err := os.Stat(path)
	if err != nil {
		return fmt.Errorf("%s: %w", r.name, err)
	}
	if !info.Mode().IsRegular() || info.Mode().Perm()&0o100 == 0 {
		return fmt.Errorf("%s: %s is not an executable file", r.name, path)
	}
	if r.module == "" {
		return nil
	}
	build, err := buildinfo.ReadFile(path)
	if err != nil {
		return fmt.Errorf("%s: %s does not say what it was built from: %w", r.name, path, err)
	}
	found := ""
	if build.Main.Path == r.module {
		found = build.Main.Version
	}
	for _, d := range build.Deps {
		if d.Path == r.module {
			found = d.Version
		}
	}
	if found != r.version {
		return fmt.Errorf("%s: %s holds %s %s, but %s is needed", r.name, path, r.module, cmp.Or(found, "of no version"), r.version)
	}
	if len(r.stamps) == 0 {
		return nil
	}
	return checkStamp(ctx, r, path)
}

// stampTimeout is the time limit for a program to print its version.
const stampTimeout = 30 * time.Second

// checkStamp runs the API server to get its version, because Cluster API core checks it, too. It
// selects the component by argv[0], which works for every build that contains it.
func checkStamp(ctx context.Context, r recipe, path string) error {
	ctx, cancel := context.WithTimeout(ctx, stampTimeout)
	defer cancel()
	cmd := exec.CommandContext(ctx, path, "--version")
	cmd.Args[0] = "kube-apiserver"
	cmd.Env = []string{}
	out, err := cmd.Output()
	if err != nil {
		return fmt.Errorf("%s: ask %s for its version: %w", r.name, path, err)
	}
	if got, want := string(bytes.TrimSpace(out)), "Kubernetes "+r.version; got != want {
		return fmt.Errorf("%s: %s says %q, but %q is needed; build it with the version stamped", r.name, path, got, want)
	}
	return nil
}
