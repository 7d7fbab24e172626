package argocd

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

// checkDestination returns an error for Applications that deploy to another cluster, so that they
// are left out.
func (x *expansion) checkDestination() error {
	d := x.app.Spec.Destination
	switch {
	case d.Server != "" && d.Name != "":
		return errors.New("spec.destination has both a server and a name: keep one")
	case d.Server == "" && d.Name == "":
		return errors.New("spec.destination has neither a server nor a name")
	case !x.isThisCluster(d):
		return &leftOut{meant: true, elsewhere: d.describe(), reason: fmt.Sprintf("deploys to another cluster, %s; "+
			"if this is the rebuilt cluster, add it to spec.argoCD.clusters of the plan or use --argocd-cluster", d.describe())}
	}
	return nil
}

func (d destination) describe() string {
	if d.Name != "" {
		return d.Name
	}
	return withoutUser(d.Server)
}

// isThisCluster compares names and servers, also through the cluster Secrets.
func (x *expansion) isThisCluster(d destination) bool {
	these := x.options.Clusters
	if len(these) == 0 {
		these = []ClusterName{{Name: inClusterName, Server: InCluster}}
	}
	wanted := ClusterName{Name: d.Name, Server: d.Server}
	if slices.ContainsFunc(these, wanted.meets) {
		return true
	}
	return slices.ContainsFunc(x.settings.Clusters, func(c Cluster) bool {
		known := ClusterName{Name: c.Name, Server: c.Server}
		return wanted.meets(known) && slices.ContainsFunc(these, known.meets)
	})
}

// meets reports whether both have the same name or the same server.
func (c ClusterName) meets(other ClusterName) bool {
	server := strings.TrimRight(c.Server, "/")
	return c.Name != "" && c.Name == other.Name || server != "" && server == strings.TrimRight(other.Server, "/")
}

// checkProject warns about Applications that Argo CD would reject. The rebuild continues, because
// its permissions do not come from the project.
func (x *expansion) checkProject() {
	name := x.app.Spec.Project
	if name == "" {
		name = "default"
	}
	p := x.settings.project(name)
	if p == nil {
		if name != "default" {
			x.warn("AppProject %s is not in the repository: Argo CD will refuse the Application", name)
		}
		return
	}
	sources, err := x.listed()
	if err != nil {
		return
	}
	if signed := func(s source) bool { return s.Chart == "" }; len(p.Spec.SignatureKeys)+len(p.Spec.SourceIntegrity) > 0 && slices.ContainsFunc(sources, signed) {
		x.warn("AppProject %s requires commits that are signed with its signatureKeys or the keys in its sourceIntegrity; Refloat only checks the signatures in spec.source.verify of the plan", name)
	}
	for _, s := range sources {
		if !p.allowsSource(s.RepoURL) {
			x.warn("AppProject %s does not allow sources from %s: Argo CD will refuse it", name, withoutUser(s.RepoURL))
		}
	}
	if d := x.app.Spec.Destination; !p.allowsDestination(d, x.settings.Clusters) {
		x.warn("AppProject %s does not allow namespace %q of cluster %s: Argo CD will refuse it", name, d.Namespace, d.describe())
	}
	for _, w := range p.windows(x.app) {
		x.hasWindow = true
		x.warn("AppProject %s has a sync window (%s), which can delay later syncs, but not this rebuild", name, w)
	}
}

// windows returns the sync windows of a project that apply to an Application.
func (p *project) windows(app application) []string {
	var all []string
	for _, w := range p.Spec.SyncWindows {
		d := app.Spec.Destination
		if anyGlob(w.Applications, app.Metadata.Name) || anyGlob(w.Namespaces, d.Namespace) || anyGlob(w.Clusters, d.Name, d.Server) {
			all = append(all, fmt.Sprintf("%s %q for %s", w.Kind, cut(w.Schedule), cut(w.Duration)))
		}
	}
	return all
}
