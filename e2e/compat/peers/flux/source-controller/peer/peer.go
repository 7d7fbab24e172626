// Package peer makes artifacts with the packages of source-controller.
package peer

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/fluxcd/pkg/sourceignore"
	api "github.com/fluxcd/source-controller/api/v1"
	"github.com/fluxcd/source-controller/internal/helm/chart"
	"github.com/fluxcd/source-controller/internal/helm/repository"
)

// ErrRemote means that a source is not in the directory that is compared.
var ErrRemote = errors.New("needs the network")

// Copy copies the files that the artifact of a GitRepository has.
func Copy(from, to, ignore string) error {
	patterns, err := sourceignore.LoadIgnorePatterns(from, nil)
	if err != nil {
		return err
	}
	ignored := sourceignore.NewDefaultMatcher(nil, nil)
	if patterns = append(patterns, sourceignore.ReadPatterns(strings.NewReader(ignore), nil)...); len(patterns) > 0 {
		ignored = sourceignore.NewMatcher(append(sourceignore.VCSPatterns(nil), patterns...))
	}
	return fs.WalkDir(os.DirFS(from), ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || !d.Type().IsRegular() || ignored.Match(strings.Split(name, "/"), false) {
			return err
		}
		content, err := os.ReadFile(filepath.Join(from, name))
		file := filepath.Join(to, name)
		return errors.Join(err, os.MkdirAll(filepath.Dir(file), 0o700), os.WriteFile(file, content, 0o600))
	})
}

// Package writes the archive of a new HelmChart at the commit of the recorded cases.
func Package(ctx context.Context, root, archive string, spec api.HelmChartSpec) error {
	options := chart.BuildOptions{ValuesFiles: spec.ValuesFiles, IgnoreMissingValuesFiles: spec.IgnoreMissingValuesFiles}
	var suffix []string
	if spec.ReconcileStrategy == api.ReconcileStrategyRevision {
		suffix = append(suffix, "cccccccccccc")
	}
	if len(options.GetValuesFiles()) > 0 {
		suffix = append(suffix, "1")
	}
	options.VersionMetadata = strings.Join(suffix, ".")
	offline := chart.WithDownloaderCallback(func(string) (repository.Downloader, error) { return nil, ErrRemote })
	_, err := chart.NewLocalBuilder(chart.NewDependencyManager(offline)).Build(
		ctx,
		chart.LocalReference{WorkDir: root, Path: spec.Chart},
		archive,
		options,
	)
	return err
}
