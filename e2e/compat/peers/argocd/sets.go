package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/argoproj/argo-cd/v3/applicationset/controllers/template"
	"github.com/argoproj/argo-cd/v3/applicationset/generators"
	"github.com/argoproj/argo-cd/v3/applicationset/services"
	"github.com/argoproj/argo-cd/v3/applicationset/utils"
	"github.com/argoproj/argo-cd/v3/pkg/apis/application/v1alpha1"
	"github.com/argoproj/argo-cd/v3/util/git"
	"github.com/sirupsen/logrus"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/validation"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

func (r *run) applicationSet(o *unstructured.Unstructured, u *unit) error {
	var set v1alpha1.ApplicationSet
	if err := convert(o, &set); err != nil {
		return err
	}
	server := apiServer{secrets: r.clusters()}
	apps, _, err := template.GenerateApplications(
		logrus.NewEntry(logrus.StandardLogger()),
		set,
		r.generators(server, 2),
		&utils.Render{},
		server,
	)
	if err != nil {
		return err
	}
	names := map[string]bool{}
	for i, app := range apps {
		if names[app.Name] || len(validation.IsDNS1123Subdomain(app.Name)) > 0 {
			return fmt.Errorf("the name %q is not valid or not unique", app.Name)
		}
		names[app.Name] = true
		apps[i].SetGroupVersionKind(v1alpha1.ApplicationSchemaGroupVersionKind)
	}
	r.Generated = append(r.Generated, apps...)
	return convert(apps, &u.rendered)
}

// generators returns the generators, of which matrix and merge can be nested to a depth.
func (r *run) generators(server client.Client, depth int) map[string]generators.Generator {
	all := map[string]generators.Generator{
		"List": generators.NewListGenerator(), "Clusters": generators.NewClusterGenerator(server, r.namespace()),
		"Git":         generators.NewGitGenerator(repos{run: r}, r.namespace()),
		"SCMProvider": outside{}, "PullRequest": outside{}, "Plugin": outside{}, "ClusterDecisionResource": outside{}, "Oci": outside{},
	}
	if depth > 0 {
		inner := r.generators(server, depth-1)
		all["Matrix"], all["Merge"] = generators.NewMatrixGenerator(inner), generators.NewMergeGenerator(inner)
	}
	return all
}

// outside replaces the generators that ask other services.
type outside struct{ generators.Generator }

func (outside) GetTemplate(*v1alpha1.ApplicationSetGenerator) *v1alpha1.ApplicationSetTemplate {
	return &v1alpha1.ApplicationSetTemplate{}
}

func (outside) GenerateParams(*v1alpha1.ApplicationSetGenerator, *v1alpha1.ApplicationSet, client.Client) ([]map[string]any, error) {
	return nil, errRemote
}

// repos serves the repository to the git generator.
type repos struct {
	services.Repos
	*run
}

func (r repos) walk(url string, hidden bool) (dirs, files []string, err error) {
	if !git.SameURL(url, r.URL) {
		return nil, nil, errRemote
	}
	err = fs.WalkDir(os.DirFS(r.Dir), ".", func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil, name == ".":
		case !d.IsDir():
			files = append(files, name)
		case name == ".git", !hidden && strings.HasPrefix(d.Name(), "."):
			return fs.SkipDir
		default:
			dirs = append(dirs, name)
		}
		return err
	})
	return dirs, files, err
}

func (r repos) GetDirectories(_ context.Context, url, _, _ string, _ bool, _ *v1alpha1.SourceIntegrity) ([]string, error) {
	dirs, _, err := r.walk(url, r.setting("reposerver.include.hidden.directories") == "true")
	return dirs, err
}

// matches saves runs of git, because random cases have the same file names.
var matches = map[string][]string{}

func (r repos) GetFiles(ctx context.Context, url, _, _, pattern string, _ bool, _ *v1alpha1.SourceIntegrity) (map[string][]byte, error) {
	_, all, err := r.walk(url, true)
	if err != nil {
		return nil, err
	}
	globs := r.setting("applicationsetcontroller.enable.new.git.file.globbing") == "true"
	key := fmt.Sprint(pattern, globs, all)
	names, known := matches[key]
	if !known {
		if names, err = r.match(ctx, pattern, globs); err != nil {
			return nil, err
		}
		matches[key] = names
	}
	files := map[string][]byte{}
	for _, name := range names {
		if files[name], err = os.ReadFile(filepath.Join(r.Dir, name)); err != nil {
			return nil, err
		}
	}
	return files, nil
}

func (r repos) match(ctx context.Context, pattern string, globs bool) ([]string, error) {
	if err := r.checkout(); err != nil {
		return nil, err
	}
	c, err := git.NewClientExt(r.URL, r.copy, git.NopCreds{}, false, false, "", "")
	for _, args := range [][]string{{"init"}, {"add", "--force", "."}} {
		err = errors.Join(err, exec.CommandContext(ctx, "git", append([]string{"-C", r.copy}, args...)...).Run())
	}
	if err != nil {
		return nil, err
	}
	return c.LsFiles(ctx, pattern, globs)
}
