package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// benchAtOnce starts many rebuilds at the same time. Their plans share a commit with a large chart.
func benchAtOnce(ctx context.Context, out io.Writer, s settings) (err error) {
	compared, clean, err := s.versions(ctx)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, clean()) }()
	for _, v := range compared {
		took, failed, err := rebuildAtOnce(ctx, v, s)
		if err != nil {
			return err
		}
		figure(out, "atonce."+v.name+"cpu_seconds", took.Seconds(), "s")
		figure(out, "atonce."+v.name+"failed", float64(failed), "runs")
	}
	return nil
}

func rebuildAtOnce(ctx context.Context, v version, s settings) (took time.Duration, failed int, err error) {
	f, err := startFleet(ctx, v)
	if err != nil {
		return 0, 0, err
	}
	defer func() { err = errors.Join(err, f.stop(context.WithoutCancel(ctx))) }()
	repository := filepath.Join(f.work, "repository")
	if err := writeRepository(ctx, repository, workloads(10)); err != nil {
		return 0, 0, err
	}
	if err := addChart(ctx, repository, s.chartObjects); err != nil {
		return 0, 0, err
	}
	runs, err := f.rebuilds(ctx, repository, s.rebuildsAtOnce)
	if err != nil {
		return 0, 0, err
	}
	c, err := f.run(ctx, v)
	if err != nil {
		return 0, 0, err
	}
	err = f.await(ctx, time.Hour, func(run *v1beta1.RecoveryRun) bool { return clusterMade(run) || run.Status.Failure != nil }, runs...)
	took, stopErr := c.stop()
	if err := errors.Join(err, stopErr); err != nil {
		return took, 0, err
	}
	for _, run := range runs {
		if run.Status.Failure != nil {
			failed++
			if failed == 1 {
				fmt.Fprintf(os.Stderr, "%sfirst failure: %s: %s\n", v.name, run.Status.Failure.Reason, run.Status.Failure.Message)
			}
		}
	}
	return took, failed, nil
}

func clusterMade(run *v1beta1.RecoveryRun) bool {
	return run.Status.Target != nil && run.Status.Target.UID != ""
}

// addChart adds a chart with this number of objects to a repository.
func addChart(ctx context.Context, repository string, objects int) error {
	err := writeTree(repository, map[string]string{
		"chart/Chart.yaml": "apiVersion: v2\nname: web\nversion: 1.0.0\n",
		"chart/templates/all.yaml": fmt.Sprintf(
			"{{- range $i := until %d }}\n---\n"+
				"apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: web-{{ $i }}\n"+
				"  labels: {app.kubernetes.io/name: {{ $.Chart.Name }}, part: {{ printf \"%%d\" $i | sha256sum | trunc 40 }}}\n"+
				"data:\n  value: {{ $i | toString | b64enc }}\n{{- end }}\n", objects),
		"state/web.yaml": fmt.Sprintf("apiVersion: argoproj.io/v1alpha1\nkind: Application\n"+
			"metadata: {name: web, namespace: argocd}\nspec:\n  project: default\n"+
			"  source: {repoURL: \"file://%s\", path: chart, targetRevision: main}\n"+
			"  destination: {server: https://kubernetes.default.svc, namespace: default}\n", repository),
	})
	if err != nil {
		return err
	}
	return commitAll(ctx, repository)
}
