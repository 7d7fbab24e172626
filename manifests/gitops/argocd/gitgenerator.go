package argocd

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"

	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/internal/nested"
)

// gitItem is one pattern of a git generator.
type gitItem struct {
	path    string
	exclude bool
	// matches is set by the generator, because directories and files use different kinds of patterns.
	matches func(name string) bool
}

// wantedBy reports whether a name matches a pattern and no exclusion.
func wantedBy(items []gitItem, name string) (wanted bool) {
	for _, item := range items {
		if item.matches(name) {
			if item.exclude {
				return false
			}
			wanted = true
		}
	}
	return wanted
}

func gitItems(value any, field string) ([]gitItem, error) {
	list, _ := value.([]any)
	items := make([]gitItem, 0, len(list))
	for i, entry := range list {
		m, _ := entry.(map[string]any)
		item := gitItem{path: nested.String(m, "path"), exclude: nested.Bool(m, "exclude")}
		if item.path == "" {
			return nil, fmt.Errorf("%s[%d].path is missing", field, i)
		}
		items = append(items, item)
	}
	return items, nil
}

// git returns directories of a repository, or the content of files in it.
func (s *set) git(body map[string]any) ([]params, error) {
	url := nested.String(body, "repoURL")
	revision := nested.String(body, "revision")
	if url == "" {
		return nil, errors.New("repoURL is missing")
	}
	directories, err := gitItems(body["directories"], "directories")
	if err != nil {
		return nil, err
	}
	files, err := gitItems(body["files"], "files")
	if err != nil {
		return nil, err
	}
	if len(directories)+len(files) == 0 {
		return nil, errors.New("has neither directories nor files")
	}
	tree, err := s.renderer.Tree(s.ctx, TreeRequest{RepoURL: url, Revision: revision})
	if err != nil {
		return nil, err
	}
	prefix := nested.String(body, "pathParamPrefix")
	var all []params
	if len(directories) > 0 {
		all, err = s.gitDirectories(tree, directories, prefix)
	} else {
		all, err = s.gitFiles(tree, files, prefix)
	}
	if err != nil {
		return nil, err
	}
	for _, p := range all {
		if err := s.addValues(p, body["values"]); err != nil {
			return nil, err
		}
	}
	return all, nil
}

// gitDirectories returns the directories that match a pattern and no exclusion. It ignores names
// that start with a dot, unless the settings include them.
func (s *set) gitDirectories(tree Tree, items []gitItem, prefix string) ([]params, error) {
	for i, item := range items {
		if _, err := path.Match(item.path, ""); err != nil {
			return nil, fmt.Errorf("directories[%d].path %q is not a valid pattern", i, cut(item.path))
		}
		items[i].matches = func(name string) bool {
			ok, _ := path.Match(item.path, name)
			return ok
		}
	}
	var all []params
	err := walk(tree.FS, ".", func(name string, d fs.DirEntry) error {
		if !d.IsDir() {
			return nil
		}
		if strings.HasPrefix(d.Name(), ".") && !s.settings.hiddenDirectories {
			return fs.SkipDir
		}
		if wantedBy(items, name) {
			p := params{}
			s.addPath(p, prefix, name, "")
			all = append(all, p)
		}
		return s.checkCount(len(all))
	})
	return all, err
}

func (s *set) checkCount(n int) error {
	if n > s.options.limits.Applications {
		return fmt.Errorf("generates more than %d Applications: limit its generators", s.options.limits.Applications)
	}
	return nil
}

// addPath adds the path parameters of a directory or file.
func (s *set) addPath(p params, prefix, dir, file string) {
	base := path.Base(dir)
	if s.definition.Spec.GoTemplate {
		segments := strings.Split(dir, "/")
		at := map[string]any{"path": dir, "basename": base, "basenameNormalized": normalized(base), "segments": segments}
		if file != "" {
			at["filename"], at["filenameNormalized"] = file, normalized(file)
		}
		if prefix != "" {
			p[prefix] = map[string]any{"path": at}
		} else {
			p["path"] = at
		}
		return
	}
	name := "path"
	if prefix != "" {
		name = prefix + ".path"
	}
	p[name], p[name+".basename"], p[name+".basenameNormalized"] = dir, base, normalized(base)
	if file != "" {
		p[name+".filename"], p[name+".filenameNormalized"] = file, normalized(file)
	}
	for i, segment := range strings.Split(dir, "/") {
		if segment != "" {
			p[name+"["+strconv.Itoa(i)+"]"] = segment
		}
	}
}

// gitFiles returns the content of the matching files.
func (s *set) gitFiles(tree Tree, items []gitItem, prefix string) ([]params, error) {
	names, err := s.matchingFiles(tree, items)
	if err != nil {
		return nil, err
	}
	var all []params
	for _, name := range names {
		found, err := s.fileParams(tree, name)
		if err != nil {
			return nil, err
		}
		for _, content := range found {
			p := params{}
			if s.definition.Spec.GoTemplate {
				maps.Copy(p, content)
			} else {
				p = anyMap(flattened(content))
			}
			s.addPath(p, prefix, path.Dir(name), path.Base(name))
			all = append(all, p)
		}
		if err := s.checkCount(len(all)); err != nil {
			return nil, err
		}
	}
	return all, nil
}

func (s *set) matchingFiles(tree Tree, items []gitItem) ([]string, error) {
	for i, item := range items {
		item.path = path.Join(".", item.path)
		match, err := compileGlob(item.path, globOptions{segments: s.settings.pathGlobs, braces: s.settings.pathGlobs})
		if err != nil {
			return nil, fmt.Errorf("files[%d].path: %w", i, err)
		}
		// Git matches a directory with everything below it.
		below := strings.TrimPrefix(item.path+"/", "./")
		items[i].matches = func(name string) bool {
			return match(name) || !s.settings.pathGlobs && strings.HasPrefix(name, below)
		}
	}
	var names []string
	err := walk(tree.FS, ".", func(name string, d fs.DirEntry) error {
		if !d.IsDir() && wantedBy(items, name) {
			names = append(names, name)
		}
		return nil
	})
	slices.Sort(names)
	return names, err
}

// fileParams reads a file with one mapping or a list of mappings.
func (s *set) fileParams(tree Tree, name string) ([]params, error) {
	data, err := readFile(tree.FS, name)
	if err != nil {
		return nil, err
	}
	one := params{}
	if yaml.Unmarshal(data, &one) == nil {
		if one == nil {
			one = params{}
		}
		return []params{one}, nil
	}
	var list []params
	if err := yaml.Unmarshal(data, &list); err != nil {
		return nil, fmt.Errorf("%s is neither a mapping nor a list of mappings: fix or exclude it", name)
	}
	return list, nil
}
