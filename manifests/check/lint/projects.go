package lint

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// projectLimits reports what the AppProject of an Application does not permit. It follows app_project_types.go of Argo CD,
// and permits more where that is simpler: it ignores deny patterns, blacklists and the server of a destination.
func projectLimits(c *checker) {
	inherits := func(it *item) bool { return nested.String(it.Raw, "data", "globalProjects") != "" }
	if slices.ContainsFunc(c.OfKind(index.ConfigMap), inherits) {
		return
	}
	all := groups{}
	for _, it := range c.Items {
		app := c.definitionOf(it)
		if project := projectOf(c, app); project != nil && !it.NeverWritten() {
			if what := forbidden(c, project, it); what != "" {
				all.add(it, finding{rule: "project-forbids", subject: what, stuck: argoTool,
					message: fmt.Sprintf("%s has {}, but %s does not permit %s", app.ID, project.ID, what)})
			}
		}
	}
	for _, app := range slices.Concat(c.OfKind(index.Application), unappliedItems(c.state)) {
		if project := projectOf(c, app); project != nil {
			projectSources(c, project, app)
		}
	}
	all.report(c)
}

// projectOf returns the AppProject of an Application; nil for other objects, or if it is not in the repository.
func projectOf(c *checker, app *item) *item {
	if app == nil || !app.Is(index.Application) {
		return nil
	}
	return c.Find(index.AppProject, app.ID.Namespace, app.Text("spec.project"))
}

// forbidden returns the namespace or the cluster-scoped kind of an object if a project does not permit it; otherwise "".
func forbidden(c *checker, project, it *item) string {
	listed := func(entry map[string]any) bool {
		return permits(nested.String(entry, "group"), it.ID.Group) && permits(nested.String(entry, "kind"), it.ID.Kind)
	}
	reaches := func(entry map[string]any) bool { return permits(nested.String(entry, "namespace"), it.ID.Namespace) }
	// Any unit counts, because the namespace of a child Application can be in the unit of its parent.
	creates := func(u manifests.Unit) bool { return createdByUnit(u, it) }
	switch {
	case c.unknownKind(it.ID.GroupKind()): // so is its scope
	case it.Is(index.Namespace) && slices.ContainsFunc(c.in.Units, creates):
	case it.ID.Namespace == "" && !slices.ContainsFunc(nested.Maps(project.Spec, "clusterResourceWhitelist"), listed):
		return "the kind " + it.ID.GroupKind().String()
	case it.ID.Namespace != "" && !slices.ContainsFunc(nested.Maps(project.Spec, "destinations"), reaches):
		return "the namespace " + it.ID.Namespace
	}
	return ""
}

// projectSources reports the repositories that a project does not list. That is not certain to stop Argo CD, because the
// Secret of a repository can add it to a project, and is rarely in Git.
func projectSources(c *checker, project, app *item) {
	for _, address := range slices.Concat(kinds.Path("source.repoURL").Strings(app.Spec), kinds.Path("sources.repoURL").Strings(app.Spec)) {
		listed := func(pattern string) bool { return permits(plainAddress(pattern), plainAddress(address)) }
		if !slices.ContainsFunc(nested.Strings(project.Spec, "sourceRepos"), listed) {
			c.report(app, finding{rule: "project-forbids", subject: "sourceRepos",
				gap:     "Argo CD may refuse a source that its project does not list",
				message: fmt.Sprintf("a repository of {} is not in spec.sourceRepos of %s", project.ID)})
		}
	}
}

// plainAddress removes the differences between two spellings of a repository.
func plainAddress(address string) string {
	address = strings.TrimPrefix(strings.ToLower(address), "ssh://")
	address = strings.TrimSuffix(strings.TrimSuffix(address, "/"), ".git")
	return strings.ReplaceAll(address, ":", "/")
}

// permits reports whether a pattern of a project may match a value. A star also matches slashes.
func permits(pattern, value string) bool {
	matches, _ := path.Match(strings.ReplaceAll(pattern, "/", " "), strings.ReplaceAll(value, "/", " "))
	return matches || strings.ContainsAny(pattern, "!{[")
}
