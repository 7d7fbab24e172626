package render

import (
	"context"
	"errors"
	"io/fs"
	"net/url"
	"path"
	"regexp"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/redact"
	"github.com/refloat-dev/refloat/manifests/source/tree"
)

// field checks one field of a kustomization. Fields without file names are left to kustomize.
func (s *survey) field(ctx context.Context, k *kustomization, dir, name string, value *yaml.Node, forConfigs bool) {
	switch name {
	case "resources", "bases", "components":
		for _, n := range value.Content {
			s.base(ctx, k, dir, name, n, forConfigs)
		}
	case "generators", "transformers", "validators":
		for _, n := range value.Content {
			if n = resolved(n); inline(n.Value) {
				s.inlineConfig(k.at(n, name), n.Value)
			} else {
				s.base(ctx, k, dir, name, n, true)
			}
		}
	case "crds", "configurations":
		for _, n := range value.Content {
			s.file(k.at(n, name), dir, resolved(n).Value)
		}
	case "patchesStrategicMerge":
		for _, n := range value.Content {
			if n = resolved(n); !inline(n.Value) && !strings.HasPrefix(n.Value, "{") {
				s.file(k.at(n, name), dir, n.Value)
			}
		}
	case "patches", "patchesJson6902", "replacements":
		for _, n := range value.Content {
			if p := field(resolved(n), "path"); p != nil && p.Value != "" {
				s.file(k.at(p, name+"[].path"), dir, p.Value)
			}
		}
	case "openapi":
		s.resources.customSchema = true
		if p := field(value, "path"); p != nil {
			s.file(k.at(p, "openapi.path"), dir, p.Value)
		}
	case "configMapGenerator", "secretGenerator":
		s.generator(k, dir, name, value)
	case "helmChartInflationGenerator":
		s.faultBy(ErrProgram, k.at(value, name), "is not supported, because it runs the helm program: "+
			"use helmCharts, or commit the rendered chart")
	case "sortOptions":
		s.sorts = true
	}
}

// generator checks the files of a ConfigMap or Secret generator.
func (s *survey) generator(k *kustomization, dir, name string, value *yaml.Node) {
	for _, generator := range value.Content {
		for _, list := range []string{"files", "envs"} {
			entries := field(resolved(generator), list)
			if entries == nil {
				continue
			}
			for _, n := range entries.Content {
				file := resolved(n).Value
				if _, after, ok := strings.Cut(file, "="); ok && list == "files" {
					file = after
				}
				s.file(k.at(n, name+"[]."+list), dir, file)
			}
		}
		if env := field(resolved(generator), "env"); env != nil && env.Value != "" {
			s.file(k.at(env, name+"[].env"), dir, env.Value)
		}
	}
}

// base checks an entry that is a resource file or a directory with a kustomization.
func (s *survey) base(ctx context.Context, k *kustomization, dir, name string, n *yaml.Node, forConfigs bool) {
	n = resolved(n)
	at := k.at(n, name)
	if isRemote(n.Value) {
		if name == "resources" && !forConfigs && s.r.options.AllowRemoteBases && isHTTP(n.Value) && !isClone(n.Value) {
			s.fetch(ctx, k, dir, n)
			return
		}
		if !s.cloneBase(ctx, k, dir, n, at, forConfigs) {
			return
		}
	}
	target, info, ok := s.stat(at, dir, n.Value)
	if !ok {
		return
	}
	if canonical, err := Delink(s.r.files, target); err == nil {
		target = canonical
	}
	if info.IsDir() {
		s.names[dir] = append(s.names[dir], target)
		s.directory(ctx, target, at, forConfigs)
		return
	}
	s.files[dir] = append(s.files[dir], target)
	s.resources.add(target, forConfigs)
}

// errNotAllowed is the ErrRemote of a base that --allow-remote-bases would read.
var errNotAllowed = errors.Join(ErrRemote, manifests.RemoteBase)

// cloneBase replaces a remote directory by a local copy. It returns false if this is not allowed or
// fails.
func (s *survey) cloneBase(ctx context.Context, k *kustomization, dir string, n *yaml.Node, at place, forConfigs bool) bool {
	b, ok := baseOf(n.Value)
	switch {
	case !ok || forConfigs || s.r.options.Clone == nil || isHTTP(n.Value) && !isClone(n.Value):
		s.remote(at, n.Value)
		return false
	case !s.r.options.AllowRemoteBases:
		s.faultBy(errNotAllowed, at, "refers to the remote %q: copy the directory into the repository, %s",
			shownURL(n.Value), manifests.RemoteBase)
		return false
	}
	local, ok := s.clone(ctx, at, dir, b)
	if ok {
		n.Value, n.Tag, n.Style = local, "!!str", 0
		k.changed = true
	}
	return ok
}

// file checks an entry that is read as a file.
func (s *survey) file(at place, dir, value string) {
	if isRemote(value) {
		s.remote(at, value)
		return
	}
	switch target, info, ok := s.stat(at, dir, value); {
	case !ok:
	case info.IsDir():
		s.fault(at, "refers to %s, which is a directory", target)
	default:
		s.decrypted(target)
	}
}

// stat finds the file or directory of an entry in the repository.
func (s *survey) stat(at place, dir, value string) (string, fs.FileInfo, bool) {
	if value == "" {
		s.fault(at, "has an empty entry")
		return "", nil, false
	}
	target := path.Join(dir, value)
	if path.IsAbs(value) || target == ".." || strings.HasPrefix(target, "../") {
		s.fault(at, "refers to %q, which is outside the repository", short(value))
		return "", nil, false
	}
	info, err := fs.Stat(s.r.files, target)
	if err != nil {
		s.fault(at, "refers to %q: %v", short(value), tree.PathCause(err))
		return "", nil, false
	}
	return target, info, true
}

// remote adds an error for a remote entry and suggests what to use instead.
func (l *faultList) remote(at place, value string) {
	switch {
	case at.field != "resources" || !isHTTP(value) || isClone(value):
		l.faultBy(ErrRemote, at, "refers to the remote %q, which kustomize would clone: "+
			"copy the directory, or the output of \"kustomize build\", into the repository", shownURL(value))
	default:
		l.faultBy(errNotAllowed, at, "refers to the remote %q: copy it into the repository, %s", shownURL(value), manifests.RemoteBase)
	}
}

// isClone reports whether a URL means a directory of a Git repository and not a file.
func isClone(value string) bool {
	u, err := url.Parse(value)
	if err != nil {
		return true
	}
	if path.Ext(u.Path) == ".git" ||
		text.ContainsAny(u.Path, ".git/", "//") ||
		u.Query().Has("ref") ||
		u.Query().Has("version") {
		return true
	}
	host := strings.ToLower(u.Hostname())
	return (host == "github.com" || host == "gitlab.com") && !strings.Contains(u.Path, "/raw/") && !strings.Contains(u.Path, "/releases/")
}

// inlineConfig checks a transformer that is written inside the kustomization.
func (s *survey) inlineConfig(at place, text string) {
	docs, err := split(at.file, []byte(text))
	if err != nil {
		s.faults = append(s.faults, err)
		return
	}
	for _, d := range docs {
		d.line = at.line
		root, err := s.r.parse(at.file, d)
		switch {
		case err != nil || root == nil:
		case root.Kind != yaml.MappingNode:
			// kustomize would treat such text as the name of a file or of a remote.
			err = inputErrorf(at.file, at.line, "%s has an entry that is %s, neither a path nor a configuration", at.field, kindOfNode(root))
		default:
			err = checkConfig(at.file, d, root)
		}
		if err != nil {
			s.faults = append(s.faults, err)
			return
		}
	}
}

// loads matches the keys in a transformer's configuration that contain file names.
var loads = regexp.MustCompile(`^(?i)(path|paths|file|files|env|envs|resources|patches|configurations|transformers|generators|crds)$`)

// remoteInside finds a remote file in the configuration of a transformer.
func remoteInside(file string, d document, n *yaml.Node, key string) error {
	switch n.Kind {
	case yaml.MappingNode:
		for name, value := range pairs(n) {
			if err := remoteInside(file, d, resolved(value), resolved(name).Value); err != nil {
				return err
			}
		}
	case yaml.SequenceNode:
		for _, child := range n.Content {
			if err := remoteInside(file, d, resolved(child), key); err != nil {
				return err
			}
		}
	case yaml.ScalarNode:
		value := n.Value
		if _, after, ok := strings.Cut(value, "="); ok && isRemote(after) {
			value = after
		}
		if loads.MatchString(key) && isRemote(value) {
			return inputErrorf(file, d.at(n), "%s refers to the remote %q: copy it into the repository", key, shownURL(value))
		}
	}
	return nil
}

// inline reports whether an entry is YAML text and not a path.
func inline(value string) bool { return strings.Contains(strings.TrimSpace(value), "\n") }

var userAt = regexp.MustCompile(`^[A-Za-z][A-Za-z0-9-]*@`)

// isRemote reports whether kustomize might fetch or clone the value. It also matches some other
// values.
func isRemote(value string) bool {
	lower := strings.ToLower(strings.TrimSpace(value))
	if strings.Contains(lower, "://") || text.HasAnyPrefix(lower, "git::", "github.com/", "github.com:") || userAt.MatchString(lower) {
		return true
	}
	return isHTTP(lower)
}

func isHTTP(value string) bool {
	u, err := url.Parse(value)
	return err == nil && (u.Scheme == "http" || u.Scheme == "https")
}

// shownURL returns a URL for messages.
func shownURL(value string) string {
	const longest = 500
	return text.Shorten(redact.URL(value), longest)
}
