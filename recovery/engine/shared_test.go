package engine

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/source"
)

// TestSharedState checks ten runs that need the same rendering at the same time.
func TestSharedState(t *testing.T) {
	broken := errors.New("state/app.yaml:3: no kind")
	for name, test := range map[string]struct {
		result *gitops.Result
		err    error
		times  int32
	}{
		"a state":                     {&gitops.Result{Digest: "same"}, nil, 1},
		"one that cannot be rendered": {nil, broken, 1},
		"one with passwords that a chart makes up": {&gitops.Result{Frozen: make([]gitops.FrozenRelease, 1)}, nil, 10},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s, ready := newSharing(), make(chan struct{})
				var times atomic.Int32
				var runs sync.WaitGroup
				for range 10 {
					runs.Go(func() {
						result, err := s.expand(t.Context(), sharedKey{}, func(context.Context) (*gitops.Result, error) {
							times.Add(1)
							<-ready
							return test.result, test.err
						})
						if result != test.result || !errors.Is(err, test.err) {
							t.Errorf("got %v, %v", result, err)
						}
					})
				}
				synctest.Wait()
				close(ready)
				runs.Wait()
				if times.Load() != test.times {
					t.Errorf("rendered %d times, want %d", times.Load(), test.times)
				}
			})
		})
	}
}

// TestSharedStateOutlivesItsFirstRun cancels the run that renders. Another run then renders.
func TestSharedStateOutlivesItsFirstRun(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newSharing()
		ctx, cancel := context.WithCancel(t.Context())
		var runs sync.WaitGroup
		runs.Go(func() {
			_, _ = s.expand(ctx, sharedKey{}, func(context.Context) (*gitops.Result, error) {
				<-ctx.Done()
				return nil, ctx.Err()
			})
		})
		synctest.Wait()
		runs.Go(func() {
			result, err := s.expand(t.Context(), sharedKey{}, func(context.Context) (*gitops.Result, error) { return &gitops.Result{Digest: "second"}, nil })
			if err != nil || result.Digest != "second" {
				t.Errorf("got %v, %v", result, err)
			}
		})
		synctest.Wait()
		cancel()
		runs.Wait()
	})
}

// TestInputs checks that every input that can change the rendering changes the key.
func TestInputs(t *testing.T) {
	of := func(change func(*RenderRequest)) sharedKey {
		request := RenderRequest{Namespace: "fleet", StatePaths: []string{"state"}, BootstrapSecrets: []gitops.BootstrapSecret{{Name: "age", Data: map[string][]byte{"key": []byte("a")}}}}
		change(&request)
		got, err := inputsOf(request, "abc", "v1.36.3")
		if err != nil {
			t.Fatal(err)
		}
		return got
	}
	same := of(func(*RenderRequest) {})
	if same != of(func(r *RenderRequest) { r.ClusterName, r.ClusterPath = "other", "clusters/other" }) {
		t.Error("the state depends on the name of the cluster")
	}
	for name, change := range map[string]func(*RenderRequest){
		"namespace":        func(r *RenderRequest) { r.Namespace = "other" },
		"path":             func(r *RenderRequest) { r.StatePaths = []string{"other"} },
		"bootstrap Secret": func(r *RenderRequest) { r.BootstrapSecrets[0].Data["key"] = []byte("b") },
		"source":           func(r *RenderRequest) { r.Source = v1beta1.GitSource{URL: "https://git.example.com/other"} },
		"access":           func(r *RenderRequest) { r.Access.Auth.Password = "b" },
		"kind":             func(r *RenderRequest) { r.KnownKinds = KnownKinds{{Group: "example.com", Kind: "App"}: true} },
		"confirmation":     func(r *RenderRequest) { r.Confirm = true },
		"pin":              func(r *RenderRequest) { r.Pins = []source.Pin{{Chart: "app"}} },
	} {
		if same == of(change) {
			t.Errorf("another %s makes no difference", name)
		}
	}
}

func TestRunsThatShareARenderingShareItsQueue(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, turn := newSharing(), make(chan struct{})
		var waiting atomic.Int32
		ctx := render.OnQueue(t.Context(), func(by int) { waiting.Add(int32(by)) })
		for range 3 {
			go func() {
				_, _ = s.expand(ctx, sharedKey{}, func(ctx context.Context) (*gitops.Result, error) {
					defer render.Queued(ctx)()
					<-turn
					return &gitops.Result{}, nil
				})
			}()
		}
		synctest.Wait()
		// An urgent caller would block forever if it joined them.
		_, _ = s.expand(render.Urgent(ctx), sharedKey{}, func(context.Context) (*gitops.Result, error) { return &gitops.Result{}, nil })
		before := waiting.Load()
		close(turn)
		if synctest.Wait(); before != 3 || waiting.Load() != 0 {
			t.Errorf("%d runs waited, and %d still do", before, waiting.Load())
		}
	})
}
