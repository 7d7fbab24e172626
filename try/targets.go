package try

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/gitops/argocd"
	"github.com/refloat-dev/refloat/manifests/kinds/openshift"
	"github.com/refloat-dev/refloat/manifests/kinds/tools"
	"github.com/refloat-dev/refloat/manifests/source/chart"
	"github.com/refloat-dev/refloat/manifests/source/worktree"
	"github.com/refloat-dev/refloat/recovery/repoconfig"
	"github.com/refloat-dev/refloat/try/entry"
)

// target is a cluster to check.
type target struct {
	entry.Cluster
	// namespaces, by path, and argoCD come from .refloat.yaml.
	namespaces map[string]string
	argoCD     *v1beta1.ArgoCDPolicy
	// spoke is the name or the server of a cluster that Argo CD manages from the one with the paths.
	spoke string
	// hub has the objects of the cluster with the paths, if spoke is set.
	hub []manifests.Object
}

// targets returns the cluster that the user gave, else those of .refloat.yaml, else those that were detected. A target
// without paths stands for a repository in which only other tools deploy something.
func (t *Trial) targets() ([]target, error) {
	for _, name := range slices.Concat(t.Paths, t.Values) {
		if filepath.IsAbs(name) || !fs.ValidPath(path.Join(t.Tree.Dir, name)) {
			return nil, fmt.Errorf("%s must be a relative path inside of %s", name, t.Tree.Root)
		}
	}
	for _, name := range fromRoot(t.Tree, t.Values) {
		if info, err := fs.Stat(t.current.FS, name); err != nil || info.IsDir() {
			return nil, fmt.Errorf("--values: %s has no file %s that Git would add", t.Tree.Root, name)
		}
	}
	if t.Rendered && len(t.survey.Manifests())+len(t.survey.Unread) == 0 {
		return nil, errors.New("the rendered input has no Kubernetes objects. Check the command that wrote it")
	}
	return t.chosen()
}

func (t *Trial) chosen() (all []target, err error) {
	switch {
	case t.Rendered:
		return []target{{Paths: []string{"."}}}, nil
	case len(t.Paths) > 0:
		all = t.withValues([]entry.Cluster{{Paths: fromRoot(t.Tree, t.Paths)}})
	case len(t.config.Clusters) > 0 && len(t.Values) == 0:
		all = t.configured()
	default:
		if !t.Named && len(t.survey.Clusters)+len(t.survey.Unread) == 0 { // the current directory has nothing, such as docs
			t.Tree.Dir = "."
			t.survey = entry.Find(t.current.FS, ".", nil)
		}
		all = t.withValues(t.survey.Clusters)
	}
	switch {
	case len(t.Values) > 0 && !slices.ContainsFunc(all, func(c target) bool { return len(c.Values) > 0 }):
		return nil, fmt.Errorf("--values needs a chart, and %s has none that is an entry point. Name its directory with --path", t.Tree.Root)
	case len(all) > 0:
		return all, nil
	case len(t.survey.Unread) > 0:
		return []target{{}}, nil
	default:
		return nil, nothingFound(t.Tree)
	}
}

func nothingFound(tree *worktree.Tree) error {
	return fmt.Errorf("no Kubernetes manifests found in %s. Name their directory with --path", filepath.Join(tree.Root, tree.Dir))
}

func fromRoot(tree *worktree.Tree, names []string) (all []string) {
	for _, name := range names {
		all = append(all, path.Join(tree.Dir, filepath.ToSlash(name)))
	}
	return all
}

// withValues gives the charts of some clusters the values files of the user, in place of those of their environments.
func (t *Trial) withValues(clusters []entry.Cluster) (all []target) {
	for _, c := range clusters {
		if len(t.Values) > 0 {
			c.Values = map[string][]string{}
			for _, p := range c.Paths {
				if chart.IsChart(t.current.FS, p) {
					c.Values[p], c.Guessed = fromRoot(t.Tree, t.Values), text.Without(c.Guessed, p)
				}
			}
		}
		if len(t.Values) == 0 || !slices.ContainsFunc(all, func(other target) bool { return slices.Equal(other.Paths, c.Paths) }) {
			all = append(all, target{Cluster: c})
		}
	}
	return all
}

// configured returns the clusters of .refloat.yaml: those in or around the directory of the tree, if there are any.
func (t *Trial) configured() []target {
	var all, near []target
	for _, c := range t.config.Clusters {
		one := target{Name: c.Name, Values: map[string][]string{}, namespaces: map[string]string{}, argoCD: c.ArgoCD}
		for _, s := range c.State {
			p := path.Clean("./" + s.Path)
			one.Paths, one.Values[p], one.namespaces[p] = append(one.Paths, p), s.ValuesFiles, s.Namespace
		}
		all = append(all, one)
		if slices.ContainsFunc(one.Paths, func(p string) bool { return entry.Within(p, t.Tree.Dir) || entry.Within(t.Tree.Dir, p) }) {
			near = append(near, one)
		}
	}
	if len(near) > 0 {
		return near
	}
	return all
}

// assume adds what .refloat.yaml says to the options.
func (t *Trial) assume() {
	a := t.config.Assume
	if t.Rendered { // Helm and its wrappers create the namespaces of their releases
		a.Namespaces = []string{"*"}
	}
	readme, _ := fs.ReadFile(t.current.FS, "README.md") // it is optional
	a.Readme, a.ByHand = strings.ToLower(string(readme)), stepsByHand(t.current.FS)
	t.Linter.Assume, t.Linter.Ignore, t.Options.DetectOpenShift = &a.Assumptions, t.config.Ignore, true
	for _, s := range a.Secrets {
		namespace, name, _ := strings.Cut(s, "/")
		secret := manifests.ID{Kind: "Secret", Namespace: namespace, Name: name}
		t.Options.BootstrapSecrets = gitops.WithSecrets(t.Options.BootstrapSecrets, secret)
	}
	for _, k := range a.Kinds {
		if t.Options.KnownKinds == nil {
			t.Options.KnownKinds = map[schema.GroupKind]bool{}
		}
		t.Options.KnownKinds[schema.GroupKind{Group: k.Group, Kind: k.Kind}] = !k.ClusterScoped
	}
	t.Options.KnownKinds = openshift.Complete(t.Options.KnownKinds)
}

// options returns the options for rendering a target.
func (t *Trial) options(c target) gitops.Options {
	options := t.Options
	options.PathNamespaces, options.PathValues = map[string]string{}, c.Values
	for _, p := range c.Paths {
		options.PathNamespaces[p] = cmp.Or(c.namespaces[p], t.Namespace)
	}
	if c.argoCD != nil && len(options.ArgoCD.Clusters) == 0 {
		options.ArgoCD.Namespace = c.argoCD.Namespace
		for _, name := range c.argoCD.Clusters {
			options.ArgoCD.Clusters = append(options.ArgoCD.Clusters, argocd.ClusterName(name))
		}
	}
	if c.spoke != "" {
		spoke := argocd.ClusterName{Name: c.spoke}
		if strings.Contains(c.spoke, "://") {
			spoke = argocd.ClusterName{Server: c.spoke}
		}
		options.ArgoCD.Clusters, options.ArgoCD.Spoke = []argocd.ClusterName{argocd.Local, spoke}, true
	}
	return options
}

// Config returns a .refloat.yaml with the clusters that were checked, the flags that were given, and what the clusters need.
func (t *Trial) Config() repoconfig.Config {
	var config repoconfig.Config
	secrets := gitops.IDs(t.Options.BootstrapSecrets)
	for _, c := range t.Clusters {
		if len(c.Paths) > 0 {
			config.Clusters = append(config.Clusters, t.configOf(c, config))
		}
		for _, need := range c.Needs {
			if need.Guessed { // in the file, it would be a fact
				continue
			}
			switch id := need.Object; id.Kind {
			case "Secret":
				secrets = append(secrets, id)
			case "Namespace":
				config.Assume.Namespaces = append(config.Assume.Namespaces, id.Name)
			case "StorageClass":
				config.Assume.StorageClasses = append(config.Assume.StorageClasses, id.Name)
			}
		}
	}
	for _, id := range secrets {
		if id.Kind == "Secret" {
			config.Assume.Secrets = append(config.Assume.Secrets, id.Namespace+"/"+id.Name)
		}
	}
	for _, list := range []*[]string{&config.Assume.Secrets, &config.Assume.Namespaces, &config.Assume.StorageClasses} {
		*list = text.Distinct(*list)
	}
	config.Assume.Kinds = knownKinds(t.Options.KnownKinds)
	return config
}

// configOf returns the entry for a cluster, with a name that a configuration does not have yet.
func (t *Trial) configOf(c *Cluster, config repoconfig.Config) repoconfig.Cluster {
	name := t.Name(c.Paths[0])
	if c.target.Name != "" {
		name = Name(c.target.Name)
	}
	if config.Cluster(name) != nil {
		name = fmt.Sprint(name, "-", len(config.Clusters)+1)
	}
	options := t.options(c.target)
	out := repoconfig.Cluster{Name: name, State: statePaths(c.Paths, options)}
	for i := range out.State {
		if out.State[i].Namespace == "default" {
			out.State[i].Namespace = ""
		}
	}
	if len(options.ArgoCD.Clusters) > 0 {
		out.ArgoCD = argoPolicy(options.ArgoCD)
	}
	return out
}

// unreadFaults returns one fault for each tool with files that were not rendered. If the user gave paths, only the files
// in them count.
func (t *Trial) unreadFaults(c target) (faults []manifests.Problem) {
	files := map[string][]string{}
	var first []entry.Unread
	for _, u := range t.survey.Unread {
		contains := func(p string) bool { return entry.Within(u.File, p) }
		if t.Rendered || len(t.Paths) > 0 && !slices.ContainsFunc(c.Paths, contains) || t.ignores(manifests.NotChecked, u.File) {
			continue
		}
		if len(files[u.Name()]) == 0 {
			first = append(first, u)
		}
		files[u.Name()] = append(files[u.Name()], u.File)
	}
	for _, u := range first {
		f := manifests.Problem{
			Rule: manifests.NotChecked,
			File: u.File,
			Fix:  "Write its manifests to a directory, and check that: refloat try --rendered DIR.",
			Err:  confinement(t.current.FS, u.Tool, files[u.Name()]),
		}
		f.Message = fmt.Sprintf("Refloat does not run %s, so it has not checked %s", u.Name(), some(files[u.Name()]))
		if u.Tool != nil && u.Tool.Command != "" {
			f.Fix = "Check its output: " + u.Tool.Command + " | refloat try -"
		}
		faults = append(faults, f)
	}
	return faults
}

// confinement returns a *manifests.Confined with the namespaces that the files of a tool deploy to; nil if those are unknown.
func confinement(tree fs.FS, tool *tools.Tool, files []string) error {
	only := &manifests.Confined{}
	for _, name := range files {
		content, err := fs.ReadFile(tree, name)
		namespaces := tool.Namespaces(content)
		if err != nil || namespaces == nil {
			return nil
		}
		only.Namespaces = append(only.Namespaces, namespaces...)
		only.Charts = append(only.Charts, tool.Charts(content)...)
	}
	return only
}

// ignoredFiles returns a finding for each file of another tool that .refloat.yaml ignores, so that the result counts it.
func (t *Trial) ignoredFiles() (all []lint.Finding) {
	for _, u := range t.survey.Unread {
		if t.ignores(manifests.NotChecked, u.File) {
			all = append(all, lint.Finding{Fingerprint: u.File, IgnoredByFile: true,
				Rule: manifests.NotChecked, Severity: lint.Warning, File: u.File, Message: "it is for " + u.Name()})
		}
	}
	return all
}

// some returns the first names of a list, and the number of the others.
func some(names []string) string {
	const shown = 5
	return text.List(names, shown, ", ")
}
