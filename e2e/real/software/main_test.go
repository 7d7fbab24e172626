//go:build real

package software

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/cache"
	watchtools "k8s.io/client-go/tools/watch"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/gittest"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/e2e/support/testenv/realnodes"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/report"
)

// waitTimeout limits each wait. It is long enough for a machine under load.
const waitTimeout = 5 * time.Minute

// programs has the directory of the module and the package of each image example.com/NAME:1.
var programs = map[string]struct{ dir, pkg string }{
	"greeter":              {".", "./testdata/greeter"},
	"relay":                {".", "./testdata/relay"},
	"cert-manager":         {"programs/cert-manager", "github.com/cert-manager/cert-manager/component"},
	"metrics-server":       {"programs/metrics-server", "sigs.k8s.io/metrics-server/cmd/metrics-server"},
	"source-controller":    {"programs/source-controller", "github.com/fluxcd/source-controller"},
	"kustomize-controller": {"../../support/testenv/fluxpeer/controller", "github.com/fluxcd/kustomize-controller"},
}

// work is TMPDIR of the tests. It also keeps the programs, so that the tests share them.
var work string

func TestMain(m *testing.M) {
	if err := run(m); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(m *testing.M) (err error) {
	if err := realnodes.Unavailable(); err != nil {
		return err
	}
	if work, err = os.MkdirTemp("", "refloat-software-"); err != nil {
		return err
	}
	done, err := testenv.EndsWithUs(work)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, done()) }()
	if err := os.Setenv("TMPDIR", work); err != nil {
		return err
	}
	if m.Run() != 0 {
		return errors.New("tests failed")
	}
	return nil
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// world is an empty cluster and the repository to rebuild it from.
type world struct {
	t       *testing.T
	kube    *kubernetes.Clientset
	objects *dynamic.DynamicClient
	target  engine.Target
	engine  engine.Engine
	// volumes is the directory that the nodes share with this machine.
	volumes string
	// files are committed by render.
	files  map[string]string
	repo   *gittest.Repo
	server *gittest.Server
}

// start starts a cluster whose registry has the images of these programs.
func start(t *testing.T, images ...string) *world {
	t.Helper()
	built := map[string]string{}
	for _, name := range images {
		var err error
		built[name], err = realnodes.Build(t.Context(), programs[name].dir, programs[name].pkg, work)
		must(t, err)
	}
	cluster, err := realnodes.Start(t.Context(), realnodes.Options{Nodes: 1})
	must(t, err)
	t.Cleanup(func() { must(t, cluster.Stop()) })
	for name, file := range built {
		must(t, cluster.Registry.Add(t.Context(), "example.com/"+name+":1", file))
	}
	w := &world{
		t: t, kube: kubernetes.NewForConfigOrDie(cluster.Config), objects: dynamic.NewForConfigOrDie(cluster.Config),
		target: engine.Target{Config: cluster.Config, Guard: func(context.Context) error { return nil }},
		engine: engine.New(engine.Options{}), files: map[string]string{}, repo: gittest.NewRepo(t), volumes: controlplane.VolumesDir(cluster.Dir),
	}
	w.server = gittest.NewServer(t, map[string]*gittest.Repo{"fleet.git": w.repo})
	w.add(".", "testdata/repository")
	t.Cleanup(w.logPods)
	return w
}

// add adds the files of a directory to the repository.
func (w *world) add(at, dir string) {
	w.t.Helper()
	root := os.DirFS(dir)
	must(w.t, fs.WalkDir(root, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		text, err := fs.ReadFile(root, name)
		w.files[path.Join(at, name)] = string(text)
		return err
	}))
}

// vendor adds a directory of the module of a program to the repository, as vendor/PROGRAM.
func (w *world) vendor(program, module, dir string) {
	w.t.Helper()
	cmd := exec.CommandContext(w.t.Context(), "go", "list", "-m", "-f", "{{.Dir}}", module)
	cmd.Dir, cmd.Stderr = programs[program].dir, os.Stderr
	root, err := cmd.Output()
	must(w.t, err)
	w.add("vendor/"+program, path.Join(strings.TrimSpace(string(root)), dir))
}

// render commits the files and renders one path.
func (w *world) render(state string) *engine.Rendered {
	w.t.Helper()
	w.repo.Commit(w.files)
	var access engine.Access
	access.Auth.CABundle = w.server.CA()
	request := engine.RequestFor(v1beta1.RecoveryPlanSpec{
		// The mirror is the address of the same repository for pods.
		Source:     v1beta1.GitSource{URL: w.server.URL("fleet.git"), Mirrors: []v1beta1.GitMirror{{URL: "http://git.flux-system.svc/fleet.git"}}},
		Cluster:    v1beta1.ClusterTemplate{Name: "test", Path: "capi"},
		KnownKinds: []v1beta1.KnownKind{{Group: "example.com", Kind: "Greeter"}},
	}, "default", "test", "", access)
	request.StatePaths = []string{state}
	rendered, err := w.engine.Render(w.t.Context(), request)
	must(w.t, err)
	for _, warning := range rendered.Warnings {
		w.t.Log("warning:", warning)
	}
	return rendered
}

// apply applies a rendering, and returns the results by ID.
func (w *world) apply(rendered *engine.Rendered) map[string]report.Object {
	w.t.Helper()
	started := time.Now()
	objects, err := w.engine.Apply(w.t.Context(), rendered, w.target, engine.ApplyLimits{Timeout: waitTimeout}, func(recovery.Activity) {})
	must(w.t, err)
	w.t.Logf("%d objects in %.0f s", len(objects), time.Since(started).Seconds())
	byID := map[string]report.Object{}
	for _, o := range objects {
		byID[o.ID] = o
	}
	return byID
}

// verify compares the cluster with a rendering.
func (w *world) verify(rendered *engine.Rendered, thorough bool) *report.Verification {
	w.t.Helper()
	v, err := w.engine.Verify(w.t.Context(), rendered, w.target, engine.VerifySettings{Thorough: thorough}, func(recovery.Activity) {})
	must(w.t, err)
	return v.Verification
}

// assertMatch checks in both modes that each object matches and is healthy, and that none is extra.
func (w *world) assertMatch(rendered *engine.Rendered) {
	w.t.Helper()
	for _, thorough := range []bool{false, true} {
		// Flux can reconcile a Kustomization a second time right after it became Ready. A run then compares
		// again. All other objects must be healthy at once.
		var v *report.Verification
		testenv.Eventually(w.t, "Flux to finish", func() error {
			v = w.verify(rendered, thorough)
			for _, finding := range v.Details.Unhealthy {
				if finding.Progressing && strings.HasPrefix(finding.ID, "Kustomization.") {
					return fmt.Errorf("%s: %s", finding.ID, finding.Detail)
				}
			}
			return nil
		})
		w.t.Log(v.Summary())
		if !v.Matches() || v.Healthy != v.Rendered || v.Extra > 0 {
			details, _ := json.MarshalIndent(v.Details, "", "  ")
			w.t.Errorf("the cluster does not match (thorough: %t): %s", thorough, details)
		}
	}
}

// await watches an object until it meets a condition.
func (w *world) await(r schema.GroupVersionResource, namespace, name string, met func(*unstructured.Unstructured) bool) error {
	ctx, cancel := context.WithTimeout(w.t.Context(), waitTimeout)
	defer cancel()
	objects, selector := w.objects.Resource(r).Namespace(namespace), "metadata.name="+name
	_, err := watchtools.UntilWithSync(ctx, &cache.ListWatch{
		ListWithContextFunc: func(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
			o.FieldSelector = selector
			return objects.List(ctx, o)
		},
		WatchFuncWithContext: func(ctx context.Context, o metav1.ListOptions) (watch.Interface, error) {
			o.FieldSelector = selector
			return objects.Watch(ctx, o)
		},
	}, &unstructured.Unstructured{}, nil, func(e watch.Event) (bool, error) {
		u, ok := e.Object.(*unstructured.Unstructured)
		return ok && met(u), nil
	})
	if err != nil {
		return fmt.Errorf("wait for %s %s/%s: %w", r.Resource, namespace, name, err)
	}
	return nil
}

var deployments = schema.GroupVersionResource{Group: "apps", Version: "v1", Resource: "deployments"}

func available(deployment *unstructured.Unstructured) bool {
	pods, _, _ := unstructured.NestedInt64(deployment.Object, "status", "availableReplicas")
	return pods > 0
}

// logPods shows the end of the log of each pod if the test has failed.
func (w *world) logPods() {
	if !w.t.Failed() {
		return
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(w.t.Context()), waitTimeout)
	defer cancel()
	pods, err := w.kube.CoreV1().Pods("").List(ctx, metav1.ListOptions{})
	must(w.t, err)
	for _, p := range pods.Items {
		log, _ := w.kube.CoreV1().Pods(p.Namespace).GetLogs(p.Name, &corev1.PodLogOptions{TailLines: new(int64(15))}).DoRaw(ctx)
		w.t.Logf("pod %s/%s is %s:\n%s", p.Namespace, p.Name, p.Status.Phase, log)
	}
}
