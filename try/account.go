package try

import (
	"io/fs"
	"path"
	"slices"
	"strings"
	"sync"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/manifests/redact"
	"github.com/refloat-dev/refloat/recovery/repoconfig"
	"github.com/refloat-dev/refloat/try/entry"
)

// Status says what became of a file.
type Status string

// These are the statuses.
const (
	Deployed      Status = "deployed"
	NotDeployed   Status = "not deployed"
	NotUnderstood Status = "not understood"
)

// Account has every file of the directory that was checked, in the order of their names.
type Account []File

// File is one entry of an Account.
type File struct {
	Path   string `json:"path"`
	Status Status `json:"status"`
	// Clusters are the names of those whose rendering has read the file.
	Clusters []string `json:"clusters,omitempty"`
	// Reason is why the file was not understood.
	Reason string `json:"reason,omitempty"`
}

// recorder notes the files that are read. The embedded FS must implement what that of a source.Snapshot does.
type recorder struct {
	fs.FS
	names sync.Map
}

// Open implements fs.FS.
func (r *recorder) Open(name string) (fs.File, error) {
	r.names.Store(name, true)
	return r.FS.Open(name)
}

// ReadFile implements fs.ReadFileFS.
func (r *recorder) ReadFile(name string) ([]byte, error) {
	r.names.Store(name, true)
	return fs.ReadFile(r.FS, name)
}

// ReadDir implements fs.ReadDirFS.
func (r *recorder) ReadDir(name string) ([]fs.DirEntry, error) { return fs.ReadDir(r.FS, name) }

// Stat implements fs.StatFS.
func (r *recorder) Stat(name string) (fs.FileInfo, error) { return fs.Stat(r.FS, name) }

// Lstat implements fs.ReadLinkFS.
func (r *recorder) Lstat(name string) (fs.FileInfo, error) { return fs.Lstat(r.FS, name) }

// ReadLink implements fs.ReadLinkFS.
func (r *recorder) ReadLink(name string) (string, error) { return fs.ReadLink(r.FS, name) }

func (r *recorder) has(name string) bool {
	_, read := r.names.Load(name)
	return read
}

// covers reports whether the result is about a file in a directory.
func (c *Cluster) covers(dir string) (found bool) {
	c.read.names.Range(func(name, _ any) bool {
		file, _ := name.(string)
		found = entry.Within(file, dir) && path.Ext(file) != "" && !strings.HasPrefix(path.Base(file), ".")
		return !found
	})
	return found || len(c.Paths) == 0 || slices.ContainsFunc(c.Left, func(p string) bool { return entry.Within(p, dir) })
}

// account sets Account, and warns of the manifests that no cluster deploys.
func (t *Trial) account() {
	unknown, parts := t.notUnderstood(), map[string]bool{}
	for _, p := range t.survey.Manifests() {
		parts[p] = true
	}
	idle, used, deployed := map[string]bool{}, map[string]bool{}, 0
	_ = fs.WalkDir(t.current.FS, t.Tree.Dir, func(name string, d fs.DirEntry, err error) error { // what cannot be read is not listed
		if err != nil || d.IsDir() || name == ClusterFile {
			return nil
		}
		f := t.accountFor(name, unknown)
		t.Account = append(t.Account, f)
		base := path.Base(name)
		isPart := parts[name] || parts[path.Dir(name)] && (base == "Chart.yaml" || strings.HasPrefix(base, "kustomization.y"))
		if isPart && f.Status == NotDeployed {
			idle[name] = true
		} else if isPart {
			deployed++
		}
		for dir := name; isPart && f.Status != NotDeployed && !used[dir]; dir = path.Dir(dir) {
			used[dir] = true
		}
		return nil
	})
	t.pointToIdle(idle)
	if len(t.Paths) == 0 && !t.FirstOnly && t.base == nil {
		t.warnOfIdle(idle, used, len(idle) > 2*deployed)
		t.nameAside()
		t.admitGuess()
	}
}

// notUnderstood returns the reasons for the files and directories that may be deployed, and were not rendered.
func (t *Trial) notUnderstood() map[string]string {
	reasons := map[string]string{}
	for _, c := range t.Clusters {
		for _, p := range c.Left {
			reasons[p] = "it does not render"
		}
		for _, file := range c.unfinished {
			for _, p := range t.survey.Behind(file) {
				reasons[p] = "it is behind a definition in " + file + " that was not rendered"
			}
		}
	}
	return reasons
}

func (t *Trial) accountFor(name string, unknown map[string]string) File {
	f := File{Path: name, Status: NotDeployed}
	for _, c := range t.Clusters {
		if c.read.has(name) && !strings.HasPrefix(path.Base(name), ".") {
			f.Status, f.Clusters = Deployed, append(f.Clusters, c.shortName())
		}
	}
	if u := t.survey.Owner(name); u != nil && (f.Status != Deployed || u.File == name) && !t.Rendered {
		return File{Path: name, Status: NotUnderstood, Reason: "it is for " + u.Name()}
	}
	for p := name; p != "." && f.Status == NotDeployed; p = path.Dir(p) {
		if unknown[p] != "" {
			f.Status, f.Reason = NotUnderstood, unknown[p]
		}
	}
	return f
}

// noteEmpty turns the finding about an empty Application into a note if its directory has no manifests at any depth. Then it
// is empty on purpose, and nothing is unknown.
func noteEmpty(now checked, files fs.FS, survey *entry.Survey) {
	if now.Expanded == nil {
		return
	}
	for _, o := range now.Expanded.Empty {
		dir := path.Clean("./" + nested.String(o.Object, "spec", "source", "path"))
		isRoot := slices.Contains(now.target.Paths, o.Origin.Unit) // the real one may be elsewhere
		if _, err := fs.Stat(files, dir); err != nil || isRoot || survey.Has(dir) {
			continue
		}
		for i, f := range now.Report.Findings {
			if f.Unchecked() && f.Object == o.ID() && len(f.Also) == 0 {
				f.Severity, f.Why, f.Fix = lint.Note, "Argo CD deploys nothing for it.", "None, if that is intended."
				now.Report.Findings[i] = f
			}
		}
	}
}

// pointToIdle changes the advice for missing objects that an idle file has.
func (t *Trial) pointToIdle(idle map[string]bool) {
	for _, c := range t.Clusters {
		for i, f := range c.Findings {
			if id := f.Missing; id.Name != "" {
				if files := slices.DeleteFunc(t.survey.Defines(id.Kind, id.Name), func(name string) bool { return !idle[name] }); len(files) > 0 {
					c.Findings[i].Fix = files[0] + " has it, but nothing deploys that file. Add it to the cluster."
				}
			}
		}
	}
}

// warnOfIdle adds one finding with the highest directories whose manifests are all idle. If those are most manifests,
// the real root may be elsewhere, so that is a gap.
func (t *Trial) warnOfIdle(idle, used map[string]bool, most bool) {
	var paths []string
	for name := range idle {
		for dir := path.Dir(name); !used[dir] && dir != "."; dir = path.Dir(dir) {
			name = dir
		}
		paths = append(paths, name)
	}
	paths = text.Distinct(paths)
	paths = slices.DeleteFunc(paths, func(p string) bool { return t.ignores(lint.NotDeployed, p) })
	for _, c := range t.Clusters {
		if len(paths) > 0 {
			c.Add(lint.NotDeployed, lint.Warning, manifests.Origin{File: paths[0]}, "no cluster deploys the manifests in "+some(paths))
		}
		if len(paths) > 0 && most && c.awaitsDrill() && len(t.config.Clusters) == 0 {
			c.Gaps = append(c.Gaps, "most manifests are in no cluster")
		}
	}
}

// nameAside names the directories that were left out for their names, and the leftovers, unless a cluster has read them.
// A leftover is a gap, because it may be a real cluster.
func (t *Trial) nameAside() {
	settled := func(dir string) bool {
		return !entry.Within(dir, t.Tree.Dir) || slices.ContainsFunc(t.Clusters, func(c *Cluster) bool { return c.covers(dir) })
	}
	unread := slices.DeleteFunc(slices.Clone(t.survey.Aside()), settled)
	if len(unread) > 0 {
		t.Say("Nothing refers to the manifests in %s. To check them alone, run refloat try DIR.", redact.Printable(some(unread)))
	}
	skipped := slices.DeleteFunc(slices.Clone(t.survey.Leftovers), settled)
	if len(skipped) == 0 || len(t.config.Clusters) > 0 {
		return
	}
	t.Say("Skipped as leftovers: %s. If you apply one, check it with --path. If not, list your clusters with refloat try --init.",
		redact.Printable(some(skipped)))
	for _, c := range t.Clusters {
		if c.awaitsDrill() {
			c.Gaps = append(c.Gaps, "what looks like a leftover was not checked")
		}
	}
}

// admitGuess says if only a guess has put several paths into a cluster, and shows how to correct it.
func (t *Trial) admitGuess() {
	several := func(c *Cluster) bool { return len(c.Paths) > 1 }
	i := slices.IndexFunc(t.Clusters, several)
	if !t.survey.Guessed || t.Rendered || len(t.config.Clusters) > 0 || i < 0 {
		return
	}
	const shown = 3
	c := t.configOf(t.Clusters[i], repoconfig.Config{})
	var state []string
	for _, s := range c.State {
		state = append(state, "{path: "+s.Path+"}")
	}
	t.Say("The clusters are a guess, because no root of Flux or Argo CD leads to these manifests. " +
		"Correct them in " + repoconfig.File + ", which refloat try --init writes:")
	t.Say("  clusters: [{name: %s, state: [%s]}]", c.Name, redact.Printable(text.List(state, shown, ", ")))
}

// ignores reports whether .refloat.yaml ignores a rule for a file or directory.
func (t *Trial) ignores(rule, name string) bool {
	f := lint.Finding{Rule: rule, File: name}
	return slices.ContainsFunc(t.config.Ignore, func(i lint.Ignore) bool { return i.Selects(f) })
}
