package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"golang.org/x/sys/unix"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/internal/sortedmap"
)

// beforeOneIndex is the commit that the lint of charts and refloat try are compared with.
const beforeOneIndex = "36f0c755"

// lints are the situations in which each version lints the repository, in this order.
var lints = []string{"first", "second", "changed"}

// benchCharts lints a Flux repository that installs each archive in the folder charts of the cases with its default
// values. Helm renders the same archives one after the other, from its disk.
func benchCharts(ctx context.Context, out io.Writer, s settings) (err error) {
	if s.cases == "" {
		fmt.Fprintln(os.Stderr, "the figures of charts need their archives: make bench CASES=DIR")
		return nil
	}
	s.older = beforeOneIndex
	compared, clean, err := s.versions(ctx)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, clean()) }()
	r, err := serveCharts(ctx, filepath.Join(s.cases, "charts"))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, r.close()) }()

	samples := map[string][]float64{}
	add := func(name string, u usage) {
		samples[name+"_seconds"] = append(samples[name+"_seconds"], u.seconds)
		samples[name+"_cpu_seconds"] = append(samples[name+"_cpu_seconds"], u.cpuSeconds)
		samples[name+"_peak"] = append(samples[name+"_peak"], u.peakMiB)
		samples[name+"_downloads"] = append(samples[name+"_downloads"], float64(r.downloads.Swap(0)))
	}
	for round := range s.rounds {
		u, err := r.helmTemplate(ctx)
		if err != nil {
			return err
		}
		add("helm", u)
		for i, prefix := range []string{"", "older_"} {
			cache := filepath.Join(r.dir, fmt.Sprint(prefix, "cache", round))
			for _, situation := range lints {
				u, err := r.lint(ctx, compared[i].refloat, cache, situation == "changed")
				if err != nil {
					return err
				}
				add(prefix+situation, u)
			}
		}
	}

	of := func(name string) float64 { return median(samples[name]) }
	figure(out, "charts.count", float64(len(r.charts)), "charts")
	for _, name := range []string{"helm", "first", "second", "changed", "older_first", "older_second", "older_changed"} {
		figure(out, "charts."+name+"_seconds", of(name+"_seconds"), "s")
		figure(out, "charts."+name+"_cpu_seconds", of(name+"_cpu_seconds"), "s")
		figure(out, "charts."+name+"_peak", of(name+"_peak"), "MiB")
		figure(out, "charts."+name+"_downloads", of(name+"_downloads"), "archives")
	}
	figure(out, "charts.first_to_helm", of("first_seconds")/of("helm_seconds"), "x")
	for _, name := range lints {
		figure(out, "charts."+name+"_speedup", of("older_"+name+"_seconds")/of(name+"_seconds"), "x")
	}
	return nil
}

// chartRepository serves archives on loopback. dir also has the Flux repository and the caches.
type chartRepository struct {
	dir       string
	server    *httptest.Server
	charts    []servedChart
	downloads atomic.Int64
}

// servedChart is an entry of the index.
type servedChart struct {
	Name, Version string
	URLs          []string
}

func serveCharts(ctx context.Context, archives string) (*chartRepository, error) {
	dir, err := os.MkdirTemp("", "bench-charts-")
	if err != nil {
		return nil, err
	}
	r := &chartRepository{dir: dir}
	files := http.FileServer(http.Dir(filepath.Join(dir, "served")))
	r.server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, request *http.Request) {
		// Like the servers of most charts, it can say that a file is unchanged. No file changes here.
		const etag = `"1"`
		w.Header().Set("ETag", etag)
		if strings.HasSuffix(request.URL.Path, ".tgz") && request.Header.Get("If-None-Match") != etag {
			r.downloads.Add(1)
		}
		files.ServeHTTP(w, request)
	}))
	if err := r.index(ctx, archives); err != nil {
		return nil, errors.Join(fmt.Errorf("serve the charts in %s: %w", archives, err), r.close())
	}
	return r, nil
}

// index copies the archives, and lets Helm write their index.
func (r *chartRepository) index(ctx context.Context, archives string) error {
	served := filepath.Join(r.dir, "served")
	if err := os.CopyFS(served, os.DirFS(archives)); err != nil {
		return err
	}
	if text, err := exec.CommandContext(ctx, "helm", "repo", "index", served).CombinedOutput(); err != nil {
		return fmt.Errorf("helm repo index: %w: %s", err, text)
	}
	text, err := os.ReadFile(filepath.Join(served, "index.yaml"))
	if err != nil {
		return err
	}
	var index struct{ Entries map[string][]servedChart }
	if err := yaml.Unmarshal(text, &index); err != nil {
		return err
	}
	for _, versions := range sortedmap.All(index.Entries) {
		r.charts = append(r.charts, versions[0])
	}
	if len(r.charts) == 0 {
		return errors.New("there is no archive")
	}
	return nil
}

func (r *chartRepository) close() error {
	r.server.Close()
	return os.RemoveAll(r.dir)
}

func (r *chartRepository) helmTemplate(ctx context.Context) (total usage, err error) {
	for _, c := range r.charts {
		archive := filepath.Join(r.dir, "served", c.URLs[0])
		cmd := exec.CommandContext(ctx, "helm", "template", c.Name, archive, "-n", c.Name, "--include-crds")
		u, _, err := measure(cmd)
		if err != nil {
			return total, fmt.Errorf("%s: %w", cmd, err)
		}
		total = usage{total.seconds + u.seconds, total.cpuSeconds + u.cpuSeconds, max(total.peakMiB, u.peakMiB)}
	}
	return total, nil
}

const helmRepository = `apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata: {name: charts, namespace: default}
spec: {interval: 1h, url: %q}
`

const helmRelease = `---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: %[1]s, namespace: default}
spec:
  interval: 1h
  releaseName: %[1]s
  targetNamespace: %[1]s
  install: {createNamespace: true}
  chart: {spec: {chart: %[1]s, version: %[2]q, sourceRef: {kind: HelmRepository, name: charts}}}
  values: {%[3]s}
`

// changedChart gets another value for the third lint. It is one of the largest.
const changedChart = "kube-prometheus-stack"

// lint writes the Flux repository, and lints it with a directory for the caches.
func (r *chartRepository) lint(ctx context.Context, refloat, cache string, changed bool) (usage, error) {
	text := fmt.Appendf(nil, helmRepository, r.server.URL)
	for _, c := range r.charts {
		values := ""
		if changed && c.Name == changedChart {
			values = "commonLabels: {changed: now}"
		}
		text = fmt.Appendf(text, helmRelease, c.Name, c.Version, values)
	}
	repository := filepath.Join(r.dir, "repository")
	if err := os.MkdirAll(repository, 0o700); err != nil {
		return usage{}, err
	}
	if err := os.WriteFile(filepath.Join(repository, "releases.yaml"), text, 0o600); err != nil {
		return usage{}, err
	}
	cmd := exec.CommandContext(ctx, refloat, "lint", "--git", repository, "--path", ".", "-o", "json")
	cmd.Env = append(os.Environ(), "GOGC=", "XDG_CACHE_HOME="+cache, httpclient.AllowEnv+"=127.0.0.1/32")
	u, output, err := measure(cmd)
	// Findings are no failure, but a chart that was not rendered would make the lint look fast.
	var report struct {
		Complete bool
		Objects  int
	}
	if json.Unmarshal(output, &report) != nil || !report.Complete || report.Objects < 3*len(r.charts) {
		return u, fmt.Errorf("%s did not render all charts (%w): %.2000s", cmd, err, output)
	}
	return u, nil
}

// usage is what a command and its children needed.
type usage struct{ seconds, cpuSeconds, peakMiB float64 }

// measure runs a command and returns its standard output. It must be the only child of this process.
func measure(cmd *exec.Cmd) (u usage, _ []byte, err error) {
	// The children of refloat end after it, so their time counts only if this process adopts them.
	if err := unix.Prctl(unix.PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0); err != nil {
		return u, nil, err
	}
	var output bytes.Buffer
	cmd.Stdout = &output
	began := time.Now()
	if err := cmd.Start(); err != nil {
		return u, nil, err
	}
	ended := make(chan error)
	go func() { ended <- cmd.Wait() }()
	ticker := time.NewTicker(20 * time.Millisecond)
	defer ticker.Stop()
	for running := true; running; {
		select {
		case <-ticker.C:
			u.peakMiB = max(u.peakMiB, memoryBelow(strconv.Itoa(os.Getpid())))
		case err = <-ended:
			running = false
		}
	}
	u.seconds = time.Since(began).Seconds()
	u.cpuSeconds = (cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Seconds()
	for {
		var child unix.Rusage
		if _, failed := unix.Wait4(-1, nil, 0, &child); errors.Is(failed, unix.ECHILD) {
			return u, output.Bytes(), err
		}
		u.cpuSeconds += time.Duration(child.Utime.Nano() + child.Stime.Nano()).Seconds()
	}
}

// memoryBelow returns the memory of the descendants of a process in MiB. It leaves out mapped files, because many of them
// are copies of the same program.
func memoryBelow(pid string) (total float64) {
	lists, _ := filepath.Glob("/proc/" + pid + "/task/*/children")
	for _, list := range lists {
		text, _ := os.ReadFile(list) // threads and processes come and go
		for child := range strings.FieldsSeq(string(text)) {
			total += privateMiB(child) + memoryBelow(child)
		}
	}
	return total
}

func privateMiB(pid string) float64 {
	text, _ := os.ReadFile("/proc/" + pid + "/statm")
	var size, resident, shared int
	_, _ = fmt.Sscan(string(text), &size, &resident, &shared) // a process that has ended has none
	return float64((resident-shared)*os.Getpagesize()) / (1 << 20)
}
