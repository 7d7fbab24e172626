package chart

import (
	"fmt"
	"path"
	"slices"
	"strings"

	helmchart "helm.sh/helm/v4/pkg/chart/v2"
)

// dependencies adds the dependencies in Chart.yaml that the chart's directory does not contain.
func (t *treeReader) dependencies(c *Chart, depth int) error {
	loaded, err := c.Load()
	if err != nil {
		return err
	}
	for _, want := range missing(loaded) {
		var sub *Chart
		if local, ok := strings.CutPrefix(want.Repository, "file://"); ok {
			sub, err = t.chart(path.Join(c.Dir, local), depth+1)
		} else {
			sub, err = t.fetch(c, loaded.Lock, want)
		}
		if err != nil {
			return fmt.Errorf("%s needs chart %s: %w", c, printable(want.Name), err)
		}
		if !compatible(want.Version, sub.Version) || sub.Name != want.Name {
			return Invalidf("%s needs chart %s %s, but %s contains %s %s",
				c, printable(want.Name), printable(want.Version), printable(want.Repository), sub.Name, sub.Version)
		}
		at := path.Join("charts", sub.Name+"-"+sub.Version+"~")
		for _, f := range sub.Files {
			c.Files = append(c.Files, File{path.Join(at, f.Name), f.Data})
		}
	}
	return nil
}

// fetch downloads one dependency from its chart repository.
func (t *treeReader) fetch(c *Chart, lock *helmchart.Lock, want *helmchart.Dependency) (*Chart, error) {
	repository := want.Repository
	switch {
	case repository == "":
		return nil, &InvalidError{Message: "it has no repository in Chart.yaml and is not in the charts directory: commit it there"}
	case strings.HasPrefix(repository, "@"), strings.HasPrefix(repository, "alias:"):
		return nil, Invalidf("its repository %s is an alias in a local Helm configuration: "+
			"use the URL, or commit the chart to the charts directory",
			printable(repository))
	case t.options.Fetch == nil:
		return nil, &InvalidError{Message: "it is not in the charts directory, and charts are not fetched here: commit it there"}
	}
	ref := Ref{Repository: repository, Name: want.Name, Version: locked(lock, want)}
	if t.options.Auth != nil {
		var err error
		if ref.Auth, ref.PassCredentials, err = t.options.Auth(repository); err != nil {
			return nil, err
		}
	}
	sub, err := t.options.Fetch(t.ctx, ref)
	if err != nil {
		return nil, err
	}
	t.unpack.files += len(sub.Files)
	for _, f := range sub.Files {
		t.unpack.bytes -= int64(len(f.Data))
	}
	if t.unpack.files > t.unpack.limits.Files || t.unpack.bytes < 0 {
		return nil, fmt.Errorf("%s is too large with its dependencies: %w", c, ErrLimit)
	}
	return sub, nil
}

// locked returns the version of a dependency from Chart.lock, else from Chart.yaml.
func locked(lock *helmchart.Lock, want *helmchart.Dependency) string {
	version := want.Version
	if lock == nil {
		return version
	}
	for _, l := range lock.Dependencies {
		if l != nil && l.Name == want.Name && compatible(want.Version, l.Version) {
			version = l.Version
		}
	}
	return version
}

// Complete returns an error that lists missing dependencies. As for Helm, one that is packed in another version is not missing.
func (c *Chart) Complete(loaded *helmchart.Chart) error {
	var names []string
	for _, d := range missing(loaded) {
		if !slices.ContainsFunc(loaded.Dependencies(), func(have *helmchart.Chart) bool { return have.Name() == d.Name }) {
			names = append(names, printable(d.Name))
		}
	}
	if len(names) == 0 {
		return nil
	}
	return Invalidf("%s was packed without its dependencies (%s)", c, strings.Join(names, ", "))
}
