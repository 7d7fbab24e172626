//go:build e2e

package data

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
)

// site is one cluster. All sites share an API server: each stores the prefix "my-" of names as a prefix of its own,
// and lists only such objects. The stand-ins of the tools act only while the code under test waits.
type site struct {
	*Cluster
	// direct is for the test and the stand-ins.
	direct *Cluster
	t      *testing.T
	plan   *Plan
	prefix string
	memory Memory
	// unrestored is what the last restore has left for later clusters.
	unrestored []Backup
	// statuses are those that the stand-ins replay, and log is what proofs print.
	statuses map[string]map[string]any
	log      string
	// bucket has Velero's backups.
	bucket []*unstructured.Unstructured
	// started lists work of the tools that leaves no object.
	started []string
	acting  sync.Mutex

	lock    sync.Mutex
	writes  int
	written map[string]bool
	// crash is called after each write that was not made before.
	crash func()
}

var sites atomic.Int32

// newSite returns an empty cluster for a repository.
func newSite(t *testing.T, p *Plan) *site {
	must(t, defineKinds())
	s := &site{t: t, plan: p, prefix: fmt.Sprintf("site%d-", sites.Add(1)), log: `{"rows": 120}`, written: map[string]bool{}}
	text, err := os.ReadFile("testdata/statuses.yaml")
	must(t, cmp.Or(err, yaml.Unmarshal(text, &s.statuses)))
	connect := func(send func(http.RoundTripper, *http.Request) (*http.Response, error)) *Cluster {
		config := rest.CopyConfig(plane.Config)
		config.Wrap(func(next http.RoundTripper) http.RoundTripper { return transport{next, send} })
		c, err := Connect(config, clocktesting.NewFakePassiveClock(now))
		must(t, err)
		return c
	}
	s.direct, s.Cluster = connect(s.isolate), connect(s.observe)
	s.Progress = func(string) { s.act() }
	return s
}

// runningSite returns a cluster with all objects of a repository.
func runningSite(t *testing.T, p *Plan) *site {
	s := newSite(t, p)
	s.apply(nil)
	s.act()
	return s
}

// next returns the cluster that replaces s, with the objects that do not wait for the restore.
func (s *site) next() *site {
	next := newSite(s.t, s.plan)
	next.bucket = s.bucket
	stored, err := json.Marshal(s.memory)
	must(s.t, cmp.Or(err, json.Unmarshal(stored, &next.memory)))
	next.apply(s.plan.Held())
	return next
}

type transport struct {
	next http.RoundTripper
	send func(http.RoundTripper, *http.Request) (*http.Response, error)
}

func (t transport) RoundTrip(r *http.Request) (*http.Response, error) { return t.send(t.next, r) }

func bodyOf(r *http.Request) []byte {
	if r.GetBody == nil {
		return nil
	}
	body, _ := r.GetBody() // it is in memory
	raw, _ := io.ReadAll(body)
	return raw
}

func (s *site) isolate(next http.RoundTripper, r *http.Request) (*http.Response, error) {
	own := strings.NewReplacer("my-", s.prefix).Replace
	sent, err := http.NewRequestWithContext(r.Context(), r.Method, own(r.URL.String()), strings.NewReader(own(string(bodyOf(r)))))
	if err != nil {
		return nil, err
	}
	sent.Header = r.Header
	response, err := next.RoundTrip(sent)
	if err != nil || r.URL.Query().Has("watch") {
		return response, err
	}
	raw, err := io.ReadAll(response.Body)
	err = cmp.Or(err, response.Body.Close())
	if err == nil && r.URL.Query().Has("limit") && response.StatusCode == http.StatusOK {
		var list struct {
			Kind       string            `json:"kind"`
			APIVersion string            `json:"apiVersion"`
			Metadata   json.RawMessage   `json:"metadata"`
			Items      []json.RawMessage `json:"items"`
		}
		if err = json.Unmarshal(raw, &list); err == nil {
			list.Items = slices.DeleteFunc(list.Items, func(item json.RawMessage) bool { return !bytes.Contains(item, []byte(s.prefix)) })
			raw, err = json.Marshal(list)
		}
	}
	response.Body, response.ContentLength = io.NopCloser(bytes.NewReader(bytes.ReplaceAll(raw, []byte(s.prefix), []byte("my-")))), -1
	return response, err
}

var resourceVersion = regexp.MustCompile(`"resourceVersion":"\d+"`)

// observe counts writes, and answers for the kubelet.
func (s *site) observe(next http.RoundTripper, r *http.Request) (*http.Response, error) {
	if path.Base(r.URL.Path) == "log" {
		return &http.Response{StatusCode: http.StatusOK, Body: io.NopCloser(strings.NewReader(s.log + "\n"))}, nil
	}
	response, err := s.isolate(next, r)
	if r.Method == http.MethodGet {
		return response, err
	}
	write := r.Method + r.URL.Path + resourceVersion.ReplaceAllString(string(bodyOf(r)), "")
	if r.Method == http.MethodDelete { // a deleted pod of Velero comes back under another name
		write = path.Dir(r.URL.Path)
	}
	s.lock.Lock()
	defer s.lock.Unlock()
	if s.writes++; s.crash != nil && !s.written[write] && err == nil {
		s.written[write] = true
		s.crash()
		return nil, cmp.Or(response.Body.Close(), context.Canceled)
	}
	return response, err
}

// call makes a call that must not take forever.
func (s *site) call(f func(context.Context) error) error {
	ctx, cancel := context.WithTimeout(s.t.Context(), testenv.Timeout)
	defer cancel()
	return f(ctx)
}

// crashing ends a call after each new write, before the answer arrives, and calls again. Before each call, it checks
// that a caller that is no longer in charge writes nothing.
func (s *site) crashing(f func(context.Context) error) error {
	allow, deposed := s.Guard, errors.New("another controller is in charge")
	for crashes := 0; crashes < 100; crashes++ {
		before := s.writes
		s.Guard, s.crash = func(context.Context) error { return deposed }, nil
		if err := s.call(f); s.writes > before || err != nil && !errors.Is(err, deposed) || err == nil && crashes == 0 {
			s.t.Fatalf("after %d crashes, a call without permission made %d writes and returned %v", crashes, s.writes-before, err)
		}
		s.Guard = allow
		crashed := false
		err := s.call(func(ctx context.Context) error {
			ctx, cancel := context.WithCancel(ctx)
			defer cancel()
			s.crash = func() { crashed = true; cancel() }
			return f(ctx)
		})
		if _, final := errors.AsType[*Error](err); final || !crashed {
			s.crash = nil
			return err
		}
	}
	return errors.New("each call makes new writes")
}

func (s *site) backUp(ctx context.Context) error {
	_, err := s.BackUp(ctx, s.plan, BackUpOptions{
		Attempt: "evening", Next: Successor{Plan: s.plan}, NeededAt: now.Add(60 * time.Hour), Memory: s.memory,
		Remember: func(_ context.Context, m Memory) error { s.memory = m; return nil },
	})
	return err
}

// restore returns a call that stores its result in record.
func (s *site) restore(o RestoreOptions, record **Record) func(context.Context) error {
	o.Attempt, o.Memory, o.Filled = "my-morning", s.memory, s.filled
	return func(ctx context.Context) (err error) {
		*record, err = s.Restore(ctx, s.plan, o)
		return err
	}
}

func (s *site) filled(_ context.Context, unrestored []Backup) error {
	s.unrestored = unrestored
	return nil
}

// check reports an error. Stand-ins use it, because they do not run in the goroutine of the test.
func (s *site) check(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Error(err)
	}
}

func (s *site) list(kind schema.GroupVersionKind) []*unstructured.Unstructured {
	v := s.direct.view(s.t.Context())
	all := v.list(query{kind: kind})
	s.check(v.err)
	return all
}

func (s *site) create(u *unstructured.Unstructured) { s.check(s.direct.create(s.t.Context(), u)) }

// await waits until an object exists and has a value other than 0 or the empty text in a field.
func (s *site) await(u *unstructured.Unstructured, field ...string) {
	s.check(s.direct.await(s.t.Context(), 2*time.Minute, func(v *view) (string, error) {
		for _, live := range v.list(named(u)) {
			if value := nested.Field(live.Object, field...); value != nil && value != int64(0) {
				return "", nil
			}
		}
		return fmt.Sprint(u.GetKind(), " ", key(u), field), nil
	}))
}

// apply creates the objects of the repository that are not held, and waits for the workloads.
func (s *site) apply(held map[manifests.ID]bool) {
	s.check(s.direct.createNamespaces(s.t.Context(), []string{"my-shop"}))
	for _, v := range volumesOf(s.plan.objects) {
		if !held[manifests.IDOf(v.claim)] {
			s.provision(v.claim)
		}
	}
	objects := slices.DeleteFunc(slices.Clone(s.plan.objects), func(u *unstructured.Unstructured) bool { return held[manifests.IDOf(u)] })
	for _, u := range objects {
		s.create(u)
	}
	ready := map[schema.GroupVersionKind]string{deploymentKind: "availableReplicas", statefulSetKind: "readyReplicas", daemonSetKind: "numberReady"}
	for _, u := range objects {
		if field := ready[u.GroupVersionKind()]; field != "" {
			s.await(u, "status", field)
		}
	}
}

// provision creates a claim with a volume.
func (s *site) provision(claim *unstructured.Unstructured) {
	s.create(parse(diskKind, `metadata: {name: my-%[1]s}, spec: {storageClassName: my-disks, accessModes: [ReadWriteOnce],
		capacity: {storage: 1Gi}, persistentVolumeReclaimPolicy: Retain, claimRef: {namespace: my-shop, name: %[1]s},
		csi: {driver: ebs.csi.aws.com, volumeHandle: %[2]s}}`, claim.GetName(), strings.ToUpper(s.prefix)+claim.GetName()))
	s.create(claim)
	s.await(claim, "status", "capacity")
}
