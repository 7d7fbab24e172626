package controller

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"
	"sync"
	"syscall"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/source/inputs"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/point"
)

// branch is what differs in the Git branch of a plan from one that works.
type branch struct {
	ControlPlane string
	Broken       bool
}

// branches renders the branches of a team, and records them for recovery points.
type branches struct {
	*scripted
	t *team
}

func (b branches) Render(ctx context.Context, request engine.RenderRequest) (*engine.Rendered, error) {
	var content branch
	read := inputs.New(request.Replay)
	file, err := read.File("the branch", func() ([]byte, error) { return json.Marshal(b.t.branches[request.Source.Ref.Branch]) })
	if err = errors.Join(err, json.Unmarshal(file, &content)); err != nil || content.Broken {
		return nil, recovery.Faultf("StateInvalid", "state/app.yaml:3 is not YAML")
	}
	rendered, err := b.scripted.Render(ctx, request)
	if err != nil {
		return nil, err
	}
	if rendered.Read = read; content.ControlPlane != "" {
		err = unstructured.SetNestedField(rendered.Cluster[0].Object.Object, content.ControlPlane, "spec", "controlPlaneRef", "name")
	}
	return rendered, err
}

func (t *team) useRepositoryAndStore() {
	file, err := point.NewKeyFile()
	t.must(err)
	t.key, err = point.ParseKey(file)
	t.must(err)
	t.files = &faultyStore{files: map[string][]byte{}}
	t.assumeRole = t.serveSecret
	t.configure = func(o *Options) { o.Engine, o.Points = branches{t.engine, t}, point.New(t.files, t.key) }
	t.replace()
}

// loadPoint returns an error unless a new process can load a point for a cluster.
func (t *team) loadPoint(plan, cluster string) error {
	q := point.Query{ID: t.storeID(cluster), Plan: types.NamespacedName{Namespace: namespace, Name: plan}}
	_, _, err := point.New(t.files, t.key).Choose(t.t.Context(), q)
	return err
}

// spoil damages or deletes one file of the store.
func (t *team) spoil(n int) {
	t.files.spoil(n)
	for _, copies := range slices.Concat(slices.Collect(maps.Values(t.copies)), slices.Collect(maps.Values(t.formerCopies))) {
		if copies != nil && n%2 == 1 {
			copies.thinned = true
		}
	}
}

// unknownToCheck reports whether a run was refused for what refloat check cannot know: it writes nothing to
// the store, and it checks the current commit instead of a point.
func (t *team) unknownToCheck(run *v1beta1.RecoveryRun) bool {
	return run.Spec.Point != nil || t.files.fault != nil && strings.Contains(run.Status.Failure.Message, "write to the store")
}

// blamesTheStore reports whether refloat check and a refusal both name the fault of the store, which they meet at different files.
func (t *team) blamesTheStore(checked verdict.Verdict, refusal string) bool {
	fault := t.files.fault
	return fault != nil && strings.Contains(refusal, fault.Error()) && strings.Contains(fmt.Sprint(checked.Blocking()), fault.Error())
}

// storeFaults are those of a store that is full, read-only or gone.
var storeFaults = []error{syscall.ENOSPC, syscall.EROFS, syscall.ECONNREFUSED}

// faultyStore is a store in memory.
type faultyStore struct {
	mu    sync.Mutex
	files map[string][]byte
	fault error
	// spoiled is true once a file was damaged or lost.
	spoiled bool
}

func (s *faultyStore) do(refusedBy []error, f func() error) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if slices.Contains(refusedBy, s.fault) {
		return s.fault
	}
	return f()
}

func (s *faultyStore) Put(_ context.Context, name string, file []byte) error {
	return s.do(storeFaults, func() error { s.files[name] = file; return nil })
}

func (s *faultyStore) Delete(_ context.Context, name string) error {
	return s.do(storeFaults[1:], func() error { delete(s.files, name); return nil })
}

func (s *faultyStore) Get(_ context.Context, name string, _ int64) (file []byte, err error) {
	err = s.do(storeFaults[2:], func() error {
		if file = s.files[name]; file == nil {
			return fs.ErrNotExist
		}
		return nil
	})
	return file, err
}

func (s *faultyStore) List(_ context.Context, prefix string) (names []string, err error) {
	err = s.do(storeFaults[2:], func() error { names = slices.Sorted(maps.Keys(s.files)); return nil })
	return slices.DeleteFunc(names, func(name string) bool { return !strings.HasPrefix(name, prefix) }), err
}

func (*faultyStore) Address(name string) string { return "store/" + name }

func (s *faultyStore) loseAll() {
	clear(s.files)
	s.spoiled = true
}

// spoil damages or deletes a file. It orders the files by size, because their names differ between runs of a seed.
func (s *faultyStore) spoil(n int) {
	names := slices.SortedFunc(maps.Keys(s.files), func(a, b string) int { return len(s.files[a]) - len(s.files[b]) })
	if len(names) == 0 {
		return
	}
	s.spoiled = true
	if name := names[n/2%len(names)]; n%2 == 0 {
		s.files[name] = []byte("damaged")
	} else {
		delete(s.files, name)
	}
}
