package main

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/scheduleload"
	"github.com/refloat-dev/refloat/internal/store"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/manifests/source/inputs"
	"github.com/refloat-dev/refloat/recovery/exposure"
	"github.com/refloat-dev/refloat/recovery/point"
)

// benchPoints stores the recovery points of a repository that changes a little before each. The bytes are
// those of all files that the points need. The reports of the runs are not part of them.
func benchPoints(ctx context.Context, out io.Writer, s settings) error {
	if s.cases == "" {
		fmt.Fprintln(os.Stderr, "the figures of recovery points need kube-prometheus: make bench CASES=DIR")
		return nil
	}
	base := filepath.Join(s.cases, "kube-prometheus")
	model, err := modelPoint(ctx, base)
	if err != nil {
		return fmt.Errorf("recovery points: %w", err)
	}
	for _, series := range []struct {
		name   string
		count  int
		change func(repository string, n int) (plan string, err error)
	}{{"days", 365, editOneFile}, {"plans", 100, addOverlay}} {
		sizes, times, err := storePoints(ctx, base, model, series.count, series.change)
		if err != nil {
			return fmt.Errorf("recovery points: %w", err)
		}
		name := fmt.Sprintf("points.%d_%s", series.count, series.name)
		slices.Sort(times)
		figure(out, name+".first", sizes[0]/1024, "KiB")
		figure(out, name+".all_to_first", sizes[len(sizes)-1]/sizes[0], "x")
		figure(out, name+".store_median", times[len(times)/2], "s")
		figure(out, name+".store_longest", times[len(times)-1], "s")
	}
	return nil
}

// modelPoint returns what all points have in common: a plan with the defaults of the API server, its Secret and the
// inventory.
func modelPoint(ctx context.Context, base string) (p point.Point, err error) {
	rendered, err := render.Render(ctx, &git.Snapshot{FS: os.DirFS(base)}, nil, render.Options{})
	if err != nil {
		return p, err
	}
	f, err := startFleet(ctx, version{})
	if err != nil {
		return p, err
	}
	defer func() { err = errors.Join(err, f.stop(context.WithoutCancel(ctx))) }()
	plan := scheduleload.Plan("monitoring")
	plan.Spec.Source.Ref.Branch, plan.Spec.Source.SecretRef = "main", &v1beta1.LocalSecretReference{Name: "fleet-git"}
	if err := f.Client.Create(ctx, plan); err != nil {
		return p, err
	}
	secret := corev1.Secret{
		Type: corev1.SecretTypeOpaque,
		Data: map[string][]byte{"username": []byte("refloat"), "password": []byte(rand.Text())},
	}
	secret.Name = plan.Spec.Source.SecretRef.Name
	return point.Point{
		Spec: plan.Spec, Verified: true, Operation: v1beta1.OperationRebuild,
		Setting: point.Setting{
			Labels:    map[string]string{"tier": "dev"},
			Secrets:   []corev1.Secret{secret},
			Inventory: exposure.Inventory(rendered.Objects),
		},
	}, nil
}

// editOneFile adds a line in the middle of a file, and takes the files in turn.
func editOneFile(repository string, n int) (string, error) {
	files, err := filepath.Glob(filepath.Join(repository, "manifests", "*.yaml"))
	if err != nil || len(files) == 0 {
		return "", errors.Join(errors.New("kube-prometheus has no manifests"), err)
	}
	file := files[n%len(files)]
	content, err := os.ReadFile(file)
	if err != nil {
		return "", err
	}
	lines := strings.SplitAfter(string(content), "\n")
	lines = slices.Insert(lines, len(lines)/2, fmt.Sprintf("# reviewed on day %d\n", n))
	return "monitoring", os.WriteFile(file, []byte(strings.Join(lines, "")), 0o600)
}

// addOverlay gives another plan its own directory.
func addOverlay(repository string, n int) (string, error) {
	plan := fmt.Sprint("cluster-", n)
	return plan, writeTree(repository, map[string]string{
		"clusters/" + plan + "/kustomization.yaml": "resources: [../..]\nlabels: [{pairs: {cluster: " + plan + "}}]\n",
	})
}

// storePoints returns the size of the store after each point, and the seconds that it took to store it.
func storePoints(
	ctx context.Context,
	base string,
	model point.Point,
	count int,
	change func(string, int) (string, error),
) (sizes, times []float64, err error) {
	work, err := os.MkdirTemp("", "refloat-bench-")
	if err != nil {
		return nil, nil, err
	}
	defer os.RemoveAll(work)
	repository, dir := filepath.Join(work, "repository"), filepath.Join(work, "store")
	library, err := newLibrary(dir)
	if err = errors.Join(err, os.Mkdir(dir, 0o700), os.CopyFS(repository, os.DirFS(base))); err != nil {
		return nil, nil, err
	}
	for n := range count {
		plan, err := change(repository, n)
		if err = errors.Join(err, commitAll(ctx, repository)); err != nil {
			return nil, nil, err
		}
		took, err := storePoint(ctx, library, model, repository, plan, n)
		if err != nil {
			return nil, nil, err
		}
		size, err := bytesIn(dir)
		if err != nil {
			return nil, nil, err
		}
		sizes, times = append(sizes, size), append(times, took.Seconds())
	}
	return sizes, times, nil
}

func newLibrary(dir string) (*point.Library, error) {
	files, err := store.Open(dir)
	if err != nil {
		return nil, err
	}
	file, err := point.NewKeyFile()
	if err != nil {
		return nil, err
	}
	key, err := point.ParseKey(file)
	return point.New(files, key), err
}

// storePoint does what a run does after its verification. The run has fetched the commit long before.
func storePoint(ctx context.Context, library *point.Library, p point.Point, repository, plan string, n int) (time.Duration, error) {
	read := inputs.New(nil)
	snapshot, err := git.Fetch(ctx, git.Options{URL: "file://" + repository, Branch: "main", Inputs: read})
	if err != nil {
		return 0, err
	}
	began := time.Now()
	p.ID = point.NewID("fleet", plan, "")
	p.Plan, p.Time = types.NamespacedName{Namespace: "fleet", Name: plan}, began.AddDate(0, 0, n).UTC().Truncate(time.Microsecond)
	p.Run = fmt.Sprintf("%s-rebuild-%s-%.8s", plan, p.Time.Format("20060102t1504"), hex.EncodeToString([]byte(rand.Text())))
	p.Ref, p.Commit = snapshot.Ref, snapshot.Commit
	p.Spec.Cluster.Name, p.Spec.State = plan, []v1beta1.StatePath{{Path: "clusters/" + plan}}
	if p.Inputs, err = inputs.Collect(ctx, point.MaxInputs, read); err == nil {
		_, err = library.Add(ctx, p)
	}
	return time.Since(began), err
}

func bytesIn(dir string) (size float64, err error) {
	err = fs.WalkDir(os.DirFS(dir), ".", func(_ string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		info, err := d.Info()
		if err == nil {
			size += float64(info.Size())
		}
		return err
	})
	return size, err
}
