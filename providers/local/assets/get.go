package assets

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"sync"

	"golang.org/x/sync/errgroup"
	"k8s.io/utils/clock"

	"github.com/refloat-dev/refloat/providers/local/filelock"
)

// EnvDir is the environment variable with the path of a directory of prebuilt programs.
const EnvDir = "REFLOAT_ASSETS"

// Options set the source of the programs.
type Options struct {
	// Dir contains prebuilt programs, each with its Name as file name. The default is the directory
	// in REFLOAT_ASSETS. Without that, the programs are built.
	Dir string
	// Cache is the directory for built programs. The default is the user's cache directory.
	Cache string
	// Only lists the requested programs. Empty means all.
	Only []Name
	// Kubeadm adds the providers of the Cluster API project.
	Kubeadm bool
	// Progress is called with lines for users, one call at a time. It can be nil.
	Progress func(line string)
	// Clock defaults to the real one.
	Clock clock.WithTicker
}

func (o Options) complete() (Options, error) {
	if o.Dir == "" {
		o.Dir = os.Getenv(EnvDir)
	}
	if tell := o.Progress; tell == nil {
		o.Progress = func(string) {}
	} else {
		var mu sync.Mutex
		o.Progress = func(line string) {
			mu.Lock()
			defer mu.Unlock()
			tell(line)
		}
	}
	if o.Clock == nil {
		o.Clock = clock.RealClock{}
	}
	if o.Cache == "" && o.Dir == "" {
		cache, err := os.UserCacheDir()
		if err != nil {
			return o, fmt.Errorf("find the cache directory for built programs: %w", err)
		}
		o.Cache = filepath.Join(cache, "refloat", "assets")
	}
	for _, name := range o.Only {
		if !slices.ContainsFunc(all, func(r recipe) bool { return r.name == name }) {
			return o, fmt.Errorf("there is no program called %q", name)
		}
	}
	return o, nil
}

// wanted returns the recipes of the requested programs.
func (o Options) wanted() []recipe {
	return slices.DeleteFunc(slices.Clone(all), func(r recipe) bool {
		return r.optional && !o.Kubeadm || len(o.Only) > 0 && !slices.Contains(o.Only, r.name)
	})
}

// Get returns the requested programs from a directory of prebuilt ones, from the cache, or from a
// build, which takes minutes. It verifies each program. If two processes request the same program
// at the same time, it is built once. An interrupted build leaves nothing in the cache.
func Get(ctx context.Context, o Options) (Binaries, error) {
	o, err := o.complete()
	if err != nil {
		return Binaries{}, err
	}
	find := func(ctx context.Context, r recipe) (string, error) { return prebuilt(ctx, o.Dir, r) }
	if o.Dir == "" {
		g, err := findGo(o)
		if err != nil {
			return Binaries{}, err
		}
		if err := os.MkdirAll(o.Cache, 0o700); err != nil {
			return Binaries{}, fmt.Errorf("make the cache for built programs: %w", err)
		}
		toolchain, err := g.toolchain(ctx, o.Cache)
		if err != nil {
			return Binaries{}, err
		}
		find = func(ctx context.Context, r recipe) (string, error) { return cached(ctx, o, g, r, toolchain) }
	}
	return findAll(ctx, o.wanted(), find)
}

// findAll gets the required programs in parallel. Downloading and linking use at most one processor,
// so others can compile meanwhile. Optional programs follow one by one, because they share most of
// their packages.
func findAll(ctx context.Context, wanted []recipe, find func(context.Context, recipe) (string, error)) (Binaries, error) {
	var b Binaries
	required := map[Name]*string{Kubernetes: &b.Kubernetes, ClusterAPICore: &b.ClusterAPICore, Kwok: &b.Kwok}
	group, groupCtx := errgroup.WithContext(ctx)
	for _, r := range wanted {
		if !r.optional {
			group.Go(func() (err error) {
				*required[r.name], err = find(groupCtx, r)
				return err
			})
		}
	}
	if err := group.Wait(); err != nil {
		return Binaries{}, err
	}
	b.Providers = map[Name]string{}
	for _, r := range slices.DeleteFunc(wanted, func(r recipe) bool { return !r.optional }) {
		path, err := find(ctx, r)
		if err != nil {
			return Binaries{}, err
		}
		b.Providers[r.name] = path
	}
	return b, nil
}

func prebuilt(ctx context.Context, dir string, r recipe) (string, error) {
	path, err := filepath.Abs(filepath.Join(dir, string(r.name)))
	if err != nil {
		return "", err
	}
	if err := checkVersion(ctx, r, path); err != nil {
		return "", fmt.Errorf("prebuilt programs in %s: %w", dir, err)
	}
	return path, nil
}

// cached returns the program of the recipe from the cache. It builds it if necessary.
func cached(ctx context.Context, o Options, g *goCommand, r recipe, toolchain string) (string, error) {
	final := filepath.Join(o.Cache, string(r.name)+"-"+r.key(toolchain))
	program := filepath.Join(final, string(r.name))
	if checkSealed(final, r) == nil {
		return program, nil
	}
	lock, err := filelock.Acquire(ctx, final+".lock", func() {
		o.Progress(fmt.Sprintf("Waiting for another process that builds %s", r.name))
	})
	if err != nil {
		return "", fmt.Errorf("wait for another process that builds %s: %w", r.name, err)
	}
	defer lock.Release()
	err = checkSealed(final, r)
	if err == nil {
		return program, nil
	}
	if !errors.Is(err, fs.ErrNotExist) {
		o.Progress(fmt.Sprintf("The cached %s cannot be used and is built again: %v", r.name, err))
	}
	if err := clear(final); err != nil {
		return "", err
	}
	if err := g.buildInto(ctx, r, final); err != nil {
		return "", err
	}
	return program, checkSealed(final, r)
}

// clear removes a damaged entry and the remains of killed builds. The caller must have the lock of
// the entry.
func clear(final string) error {
	left, err := filepath.Glob(filepath.Join(filepath.Dir(final), workPrefix(final)+"*"))
	if err != nil {
		return err
	}
	for _, path := range append(left, final) {
		if err := os.RemoveAll(path); err != nil {
			return fmt.Errorf("clear the cache for built programs: %w", err)
		}
	}
	return nil
}
