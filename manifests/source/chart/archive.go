package chart

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"fmt"
	"io"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/bmatcuk/doublestar/v4"
	"helm.sh/helm/v4/pkg/chart/common"
	"helm.sh/helm/v4/pkg/chart/loader/archive"
	helmchart "helm.sh/helm/v4/pkg/chart/v2"
	helmloader "helm.sh/helm/v4/pkg/chart/v2/loader"

	"github.com/refloat-dev/refloat/internal/defect"
)

// Chart contains the files of a chart. It is immutable, so it can be rendered many times and in
// parallel.
type Chart struct {
	Name, Version string
	// Dir is the directory in the repository; "" if the chart was fetched.
	Dir string

	Files []File
}

// File is a file of a chart with its path in it. Packed subcharts are unpacked.
type File struct {
	Name string
	Data []byte
}

// IsTemplate reports whether the file is a template of the chart or of a subchart.
func (f File) IsTemplate() bool { return strings.Contains("/"+f.Name, "/templates/") }

// String returns a name for messages: chart podinfo 6.7.0, or chart charts/podinfo.
func (c *Chart) String() string {
	switch {
	case c.Dir != "":
		return "chart " + c.Dir
	case c.Name == "": // Helm has not loaded it yet
		return "the chart"
	}
	return fmt.Sprintf("chart %s %s", c.Name, c.Version)
}

// FromArchive reads a packed chart.
func FromArchive(data []byte, limits Limits) (*Chart, error) {
	files, err := newUnpacker(limits).archive(data, "", 0)
	if err != nil {
		return nil, err
	}
	c := &Chart{Files: files}
	return c, c.identify()
}

// unpacker unpacks nested archives with common limits.
type unpacker struct {
	limits Limits
	bytes  int64
	files  int
}

func newUnpacker(limits Limits) *unpacker {
	limits = limits.withDefaults()
	return &unpacker{limits: limits, bytes: limits.ExpandedBytes}
}

// packed matches packed subcharts at any level.
var packed = regexp.MustCompile(`^(charts/[^/]+/)*charts/[^/._][^/]*\.tgz$`)

// archive unpacks one archive into the directory at.
func (u *unpacker) archive(data []byte, at string, depth int) ([]File, error) {
	if depth > mostDepth {
		return nil, fmt.Errorf("packed subcharts are nested deeper than %d: %w", mostDepth, ErrLimit)
	}
	if err := u.measure(data); err != nil {
		return nil, err
	}
	loaded, err := archive.LoadArchiveFiles(bytes.NewReader(data))
	if err != nil {
		return nil, &InvalidError{Message: "not a chart archive: " + printable(err.Error())}
	}
	var all []File
	for _, f := range loaded {
		data := bytes.Clone(f.Data) // Helm's buffer can be twice as large, and the chart stays in memory
		more, err := u.add(File{path.Join(at, f.Name), data}, depth)
		if err != nil {
			return nil, err
		}
		all = append(all, more...)
	}
	return all, nil
}

// add counts a file, and unpacks it if it is a packed chart. Otherwise Helm's loader would unpack it, which has no
// limit across several archives.
func (u *unpacker) add(f File, depth int) ([]File, error) {
	if u.files++; u.files > u.limits.Files {
		return nil, fmt.Errorf("it contains more than %d files: %w", u.limits.Files, ErrLimit)
	}
	if !packed.MatchString(f.Name) {
		return []File{f}, nil
	}
	inner, err := u.archive(f.Data, strings.TrimSuffix(f.Name, ".tgz")+"~", depth+1)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", printable(f.Name), err)
	}
	return inner, nil
}

// measure unpacks without storing anything. This counts headers and links too, and finds a
// decompression bomb before it fills the memory.
func (u *unpacker) measure(data []byte) error {
	unzipped, err := gzip.NewReader(bytes.NewReader(data))
	if err != nil {
		return &InvalidError{Message: "not a chart archive: it is not compressed with gzip"}
	}
	n, err := io.Copy(io.Discard, io.LimitReader(unzipped, u.bytes+1))
	if n > u.bytes {
		return fmt.Errorf("it expands to more than %d bytes: %w", u.limits.ExpandedBytes, ErrLimit)
	}
	if err != nil {
		return &InvalidError{Message: "the archive is damaged: " + printable(err.Error())}
	}
	u.bytes -= n
	return nil
}

// identify reads the name and version of the chart and checks that Helm can load it.
func (c *Chart) identify() error {
	loaded, err := c.Load()
	if err != nil {
		return err
	}
	c.Name, c.Version = loaded.Metadata.Name, loaded.Metadata.Version
	return nil
}

// Load returns the chart in Helm's format. Helm modifies it, so each rendering needs its own.
func (c *Chart) Load() (loaded *helmchart.Chart, err error) {
	defer func() {
		if p := recover(); p != nil {
			loaded, err = nil, Invalidf("%s cannot be read: %s", c, defect.Words(p))
		}
	}()
	files := make([]*archive.BufferedFile, len(c.Files))
	for i, f := range c.Files {
		// An empty file reaches the child process as nil, which Helm would take for a missing one.
		files[i] = &archive.BufferedFile{Name: f.Name, Data: append([]byte{}, f.Data...)}
	}
	loaded, err = helmloader.LoadFiles(files)
	if err != nil {
		return nil, Invalidf("%s cannot be read: %s", c, printable(err.Error()))
	}
	arrange(loaded)
	return loaded, nil
}

// arrange sorts what Helm's loader returns in random order. If two templates have the same name,
// the same one must win each time.
func arrange(c *helmchart.Chart) {
	dependencies := slices.Clone(c.Dependencies())
	slices.SortStableFunc(dependencies, func(a, b *helmchart.Chart) int {
		return cmp.Or(strings.Compare(a.Name(), b.Name()), strings.Compare(a.Metadata.Version, b.Metadata.Version))
	})
	c.SetDependencies(dependencies...)
	slices.SortFunc(c.Templates, func(a, b *common.File) int { return strings.Compare(a.Name, b.Name) })
	for _, d := range dependencies {
		arrange(d)
	}
}

// missing returns the dependencies in Chart.yaml that the chart does not contain. Helm, Flux and Argo CD look only at
// the names, so they use one that is packed in another version. Aliases of one chart are told apart by their versions.
func missing(c *helmchart.Chart) []*helmchart.Dependency {
	var absent []*helmchart.Dependency
	for _, want := range c.Metadata.Dependencies {
		if want == nil {
			continue
		}
		repeated := slices.ContainsFunc(c.Metadata.Dependencies, func(other *helmchart.Dependency) bool {
			return other != nil && other != want && other.Name == want.Name
		})
		held := slices.ContainsFunc(c.Dependencies(), func(have *helmchart.Chart) bool {
			return have.Name() == want.Name && (!repeated || compatible(want.Version, have.Metadata.Version))
		})
		if !held {
			absent = append(absent, want)
		}
	}
	return absent
}

// compatible reports whether the version is in the range. An empty range allows every version.
func compatible(want, version string) bool {
	if want == "" {
		return true
	}
	picked, _ := pick([]string{version}, want) // an invalid range allows none
	return picked != ""
}

// ReadFile returns one of the chart's files, for example another values file.
func (c *Chart) ReadFile(name string) ([]byte, error) {
	clean := path.Clean(name)
	for _, f := range c.Files {
		if f.Name == clean {
			return slices.Clone(f.Data), nil
		}
	}
	return nil, fmt.Errorf("%s has no file %q: %w; check the name", c, printable(name), fs.ErrNotExist)
}

// Glob returns the chart's files that match a pattern, sorted. ** matches any number of
// directories.
func (c *Chart) Glob(pattern string) []string {
	var names []string
	for _, f := range c.Files {
		if ok, err := doublestar.Match(path.Clean(pattern), f.Name); ok && err == nil {
			names = append(names, f.Name)
		}
	}
	slices.Sort(names)
	return names
}

// WithValues returns the chart with another values.yaml.
func (c *Chart) WithValues(text []byte) *Chart {
	const name = "values.yaml"
	other := *c
	other.Files = slices.DeleteFunc(slices.Clone(c.Files), func(f File) bool { return f.Name == name })
	other.Files = append(other.Files, File{name, slices.Clone(text)})
	return &other
}

// Mentions reports whether a template of the chart or of a subchart contains the text.
func (c *Chart) Mentions(text string) bool {
	return slices.ContainsFunc(c.Files, func(f File) bool {
		return f.IsTemplate() && bytes.Contains(f.Data, []byte(text))
	})
}
