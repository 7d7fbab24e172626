package assets

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"
	"k8s.io/utils/clock"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/providers/local/filelock"
)

// EnvDir is the environment variable with the path of a directory of prebuilt programs.
const EnvDir = "REFLOAT_ASSETS"

// EnvOffline is the environment variable that turns downloads off.
const EnvOffline = "REFLOAT_OFFLINE"

// Offline reports whether EnvOffline is set.
func Offline() bool { return !slices.Contains([]string{"", "0", "false"}, os.Getenv(EnvOffline)) }

// Options set the source of the programs.
type Options struct {
	// Dir contains prebuilt programs, each with its Name as file name. The default is the directory
	// in REFLOAT_ASSETS. Without that, the programs are built.
	Dir string
	// Cache is the directory for built programs. The default is the user's cache directory.
	Cache string
	// Version selects Kubernetes: a minor release such as 1.34, a patch release, or AnyVersion. The
	// default is KubernetesVersion.
	Version string
	// From has the sources of ready-made programs. Without it, Get uses only built ones.
	From *Sources
	// Only lists the requested programs. Empty means all.
	Only []Name
	// Kubeadm adds the providers of the Cluster API project.
	Kubeadm bool
	// Containers adds the programs of nodes that run containers.
	Containers bool
	// Progress is called with lines for users, one call at a time. It can be nil.
	Progress func(line string)
	// Clock defaults to the real one.
	Clock clock.WithTicker
}

func (o Options) complete() (Options, error) {
	if o.Dir == "" {
		o.Dir = os.Getenv(EnvDir)
	}
	if progress := o.Progress; progress == nil {
		o.Progress = func(string) {}
	} else {
		var mu sync.Mutex
		o.Progress = func(line string) {
			mu.Lock()
			defer mu.Unlock()
			progress(line)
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
	o.Version = cmp.Or(o.Version, KubernetesVersion)
	_, err := FullVersion(o.Version)
	return o, err
}

// wanted returns the recipes of the requested programs.
func (o Options) wanted() []recipe {
	return slices.DeleteFunc(slices.Clone(all), func(r recipe) bool {
		return r.optional && !o.Kubeadm || len(o.Only) > 0 && !slices.Contains(o.Only, r.name)
	})
}

// Get returns the requested programs from a directory of prebuilt ones, from the cache, from a
// download, or from a build, which takes minutes. It verifies each program. If two processes request
// the same program at the same time, it is built once. An interrupted build leaves nothing in the cache.
func Get(ctx context.Context, o Options) (Binaries, error) {
	o, err := o.complete()
	if err != nil {
		return Binaries{}, err
	}
	f := &finder{Options: o, bundle: controlPlane}
	if o.Dir == "" {
		if err := os.MkdirAll(o.Cache, 0o700); err != nil {
			return Binaries{}, fmt.Errorf("make the cache for built programs: %w", err)
		}
		if f.builder, f.cannotBuild = findGo(o); f.cannotBuild == nil {
			f.toolchain, f.cannotBuild = f.builder.toolchain(ctx, o.Cache)
		}
	}
	b, err := f.findAll(ctx, o.wanted())
	if err == nil && o.Containers {
		b.Node, err = f.node(ctx, b.Version)
	}
	return b, err
}

// finder is the state of one call of Get.
type finder struct {
	Options
	bundle    bundle
	builder   *goCommand
	toolchain string
	// cannotBuild matters only if a program cannot be downloaded.
	cannotBuild error
	// needsEtcd is true if etcd should come from conda-forge with the bundle.
	needsEtcd bool
}

// find returns one program from the quickest source.
func (f *finder) find(ctx context.Context, r recipe) (string, error) {
	if f.Dir != "" {
		return prebuilt(ctx, f.Dir, r)
	}
	if f.From != nil && r.image != "" && !f.isBuilt(r) {
		if path := f.fromImage(ctx, r); path != "" {
			return path, nil
		}
	}
	return f.built(ctx, r)
}

// built returns the build of a recipe from the cache. It builds it if necessary.
func (f *finder) built(ctx context.Context, r recipe) (string, error) {
	if f.cannotBuild != nil {
		return "", f.cannotBuild
	}
	return cached(ctx, f.Options, f.builder, r, f.toolchain)
}

func (f *finder) isBuilt(r recipe) bool {
	return f.intact(r.name, r.key(f.toolchain)) != ""
}

// findAll gets the required programs in parallel. Downloads and linking use at most one processor,
// so others can compile meanwhile. Optional programs follow one by one.
func (f *finder) findAll(ctx context.Context, wanted []recipe) (Binaries, error) {
	var b Binaries
	required := map[Name]*string{ClusterAPICore: &b.ClusterAPICore, Kwok: &b.Kwok}
	group, groupCtx := errgroup.WithContext(ctx)
	for _, r := range wanted {
		if r.name == Kubernetes {
			group.Go(func() error { return f.kubernetes(groupCtx, r, &b) })
		} else if !r.optional {
			group.Go(func() (err error) {
				*required[r.name], err = f.find(groupCtx, r)
				return err
			})
		}
	}
	if err := group.Wait(); err != nil {
		return Binaries{}, err
	}
	b.Providers = map[Name]string{}
	for _, r := range slices.DeleteFunc(wanted, func(r recipe) bool { return !r.optional }) {
		path, err := f.find(ctx, r)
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
	if checkSealed(final, r.name) == nil {
		return program, nil
	}
	lock, err := filelock.Acquire(ctx, final+".lock", func() {
		o.Progress(fmt.Sprintf("Waiting for another process that builds %s", r.name))
	})
	if err != nil {
		return "", fmt.Errorf("wait for another process that builds %s: %w", r.name, err)
	}
	defer lock.Release()
	err = checkSealed(final, r.name)
	if err == nil {
		return program, nil
	}
	if !errors.Is(err, fs.ErrNotExist) {
		o.Progress(fmt.Sprintf("The cached %s cannot be used and is built again: %v", r.name, err))
	}
	began := o.Clock.Now()
	o.Progress(fmt.Sprintf("Building %s %s from source, the first time only; this takes about %s on two cores", r.name, r.version, r.cost))
	if err := install(final, r.name, func(work, output string) error { return g.buildIn(ctx, r, work, output) }); err != nil {
		return "", err
	}
	o.Progress(fmt.Sprintf("Built %s in %s", r.name, text.Duration(o.Clock.Since(began).Round(time.Second))))
	return program, checkSealed(final, r.name)
}

// install creates the cache entry final in one step, with the program that write puts at output. write can keep
// other files in work. The caller must have the lock of the entry.
func install(final string, name Name, write func(work, output string) error) (err error) {
	if err := clear(final); err != nil {
		return err
	}
	work, err := os.MkdirTemp(filepath.Dir(final), workPrefix(final))
	if err != nil {
		return fmt.Errorf("make a directory to build in: %w", err)
	}
	defer func() { err = errors.Join(err, os.RemoveAll(work)) }()
	result := filepath.Join(work, "result")
	if err := os.Mkdir(result, 0o700); err != nil {
		return err
	}
	if err := write(work, filepath.Join(result, string(name))); err != nil {
		return err
	}
	if err := seal(result, name); err != nil {
		return err
	}
	if err := os.Rename(result, final); err != nil {
		return fmt.Errorf("move %s into the cache: %w", name, err)
	}
	return nil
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
