package flux

import (
	"cmp"
	"context"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"github.com/bmatcuk/doublestar/v4"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/render/helm"
	"github.com/refloat-dev/refloat/manifests/source/tree"
)

const (
	maxCopies       = 1_000
	maxAlternatives = 20
	mostWildcards   = 5
)

// generate copies files from sources into a tree, like source-watcher.
func (e *Expander) generate(ctx context.Context, r *reader, field string, g generator, a artifact, above []string) (*sourceTree, error) {
	for _, name := range g.unknown {
		r.warnf("spec.%s of %s is not supported and is ignored", name, g.ID())
	}
	files := tree.New()
	out, sources := &sourceTree{files: files, where: "artifact " + a.Name}, map[string]*sourceTree{}
	for _, s := range g.spec.Sources {
		t, err := e.sourceOf(ctx, r, field, g, s.Alias, above)
		if err != nil {
			return nil, err
		}
		sources[s.Alias], out.prefix = t, cmp.Or(out.prefix, t.prefix)
	}
	if len(a.Copy) > maxCopies {
		return nil, g.errorf("artifact %s has more than %d copies", a.Name, maxCopies)
	}
	for i, c := range a.Copy {
		if !slices.Contains([]string{"", "Overwrite", "Merge"}, c.Strategy) {
			return nil, r.unsupportedf(field, "names artifact %s of %s, whose strategy %s is %w", a.Name, g.ID(), c.Strategy, manifests.Unsupported)
		}
		if a.captures != nil {
			c.From, c.To = a.captures(c.From), a.captures(c.To)
		}
		if err := copyInto(files, sources, c); err != nil {
			return nil, g.errorf("artifact %s: copy[%d] from %q %w", a.Name, i, c.From, err)
		}
	}
	return out, nil
}

// copyInto runs one copy operation, with the semantics of cp.
func copyInto(into *tree.Tree, sources map[string]*sourceTree, c copying) error {
	alias, pattern, ok := strings.Cut(strings.TrimPrefix(c.From, "@"), "/")
	if !ok || !strings.HasPrefix(c.From, "@") {
		return fmt.Errorf("must have the form @alias/pattern")
	}
	from := sources[alias]
	if from == nil {
		return fmt.Errorf("uses an unknown source alias")
	}
	to, ok := strings.CutPrefix(c.To, "@artifact/")
	if !ok || !fs.ValidPath(clean(to)) {
		return fmt.Errorf("goes to %q, which is not below @artifact/", c.To)
	}
	for _, p := range c.Exclude {
		if strings.Count(p, ",") > maxAlternatives || !doublestar.ValidatePattern(p) {
			return fmt.Errorf("excludes %q, which is not a valid pattern", p)
		}
	}
	if strings.ContainsAny(pattern, "*?[]{") {
		return copyMatches(into, from.files, c, clean(pattern), clean(to))
	}
	return copyOne(into, from.files, c, clean(pattern), clean(to))
}

// copyOne copies a file or directory that is named without wildcards.
func copyOne(into *tree.Tree, files fs.FS, c copying, from, to string) error {
	info, err := fs.Stat(files, from)
	if err != nil {
		if c.Optional {
			return nil
		}
		return fmt.Errorf("does not exist")
	}
	target, base := to, "."
	if info.IsDir() {
		base = from
		target = path.Join(to, path.Base(from))
	} else if there, err := fs.Stat(into, to); strings.HasSuffix(c.To, "/") || err == nil && there.IsDir() {
		target = path.Join(to, path.Base(from))
	}
	return c.place(into, files, from, target, excluded(c.Exclude, base))
}

// copyMatches copies the matches of a pattern. A pattern that ends in /** copies the content of a
// directory. All others keep the whole path.
func copyMatches(into *tree.Tree, files fs.FS, c copying, pattern, to string) error {
	matches, err := matching(files, pattern)
	if err != nil {
		return err
	}
	if len(matches) == 0 && !c.Optional {
		return fmt.Errorf("matches no file")
	}
	skip := excluded(c.Exclude, literal(pattern))
	for _, match := range matches {
		rel := match
		if dir, ok := strings.CutSuffix(pattern, "/**"); ok {
			rel = strings.TrimPrefix(match, dir+"/")
		}
		if err := c.place(into, files, match, path.Join(to, rel), skip); err != nil {
			return err
		}
	}
	return nil
}

// place copies a file or a directory. With the strategy Merge, a single file is merged into one
// that is there already, like the values of a chart.
func (c copying) place(into *tree.Tree, files fs.FS, from, to string, skip func(string) bool) error {
	info, absent := fs.Stat(files, from)
	if _, fresh := fs.Stat(into, to); c.Strategy != "Merge" || absent != nil || fresh != nil || info.IsDir() || skip != nil && skip(from) {
		return graft(into, files, from, to, skip)
	}
	below, noBelow := valuesIn(into, to)
	above, noAbove := valuesIn(files, from)
	text, err := yaml.Marshal(helm.MergeValues(below, above))
	if err = cmp.Or(noBelow, noAbove, err); err != nil {
		return fmt.Errorf("cannot be merged: %w", err)
	}
	into.Link(to, tree.Over(nil, map[string][]byte{from: text}), from)
	return nil
}

func valuesIn(files fs.FS, name string) (map[string]any, error) {
	text, err := render.ReadFile(files, name, maxValuesBytes)
	if err != nil {
		return nil, err
	}
	return helm.ParseValues(name, text)
}

// matching returns the names that match a pattern, sorted. Patterns with **, which matches any
// depth, match only files. Others also match directories.
func matching(files fs.FS, pattern string) ([]string, error) {
	if !strings.Contains(pattern, "**") {
		matches, err := fs.Glob(files, pattern)
		if err != nil {
			return nil, fmt.Errorf("is not a valid pattern")
		}
		return matches, nil
	}
	if !doublestar.ValidatePattern(pattern) || strings.Count(pattern, "**") > mostWildcards {
		return nil, fmt.Errorf("is not a valid pattern, or has more than %d **", mostWildcards)
	}
	dir := literal(pattern)
	if _, err := fs.Stat(files, dir); err != nil {
		return nil, nil
	}
	var matches []string
	err := fs.WalkDir(files, dir, func(name string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() && doublestar.MatchUnvalidated(pattern, name) {
			matches = append(matches, name)
		}
		return err
	})
	return matches, err
}

// literal returns the part of a pattern before its first wildcard.
func literal(pattern string) string {
	var parts []string
	for _, part := range strings.Split(pattern, "/") {
		if strings.ContainsAny(part, "*?[]") {
			break
		}
		parts = append(parts, part)
	}
	return path.Join(append([]string{"."}, parts...)...)
}

// excluded returns a function that matches a name against patterns, both the whole name and
// relative to base. A pattern without a slash also matches the last part of the name.
func excluded(patterns []string, base string) func(string) bool {
	if len(patterns) == 0 {
		return nil
	}
	return func(name string) bool {
		rel := name
		if base != "." {
			rel = strings.TrimPrefix(name, base+"/")
		}
		for _, p := range patterns {
			if doublestar.MatchUnvalidated(p, name) || doublestar.MatchUnvalidated(p, rel) ||
				!strings.Contains(p, "/") && doublestar.MatchUnvalidated(p, path.Base(name)) {
				return true
			}
		}
		return false
	}
}
