//go:build real

package gitops

import (
	"errors"
	"fmt"
	"os"
	"path"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/e2e/support/testenv/hostpods"
	"github.com/refloat-dev/refloat/internal/nested"
)

var argoCD = &tool{
	name: "argocd", installer: "argocd-application-controller", installation: "argocd", entry: "argocd", refresher: "argocd-server",
	files: argoFiles, program: argoProgram, refresh: argoRefresh, verdict: argoVerdict,
}

var (
	applications    = schema.GroupVersionResource{Group: "argoproj.io", Version: "v1alpha1", Resource: "applications"}
	applicationSets = applications.GroupVersion().WithResource("applicationsets")
)

const (
	refreshApplication = "argocd.argoproj.io/refresh"
	refreshSet         = "argocd.argoproj.io/application-set-refresh"
)

// argoFiles has our own small installation, or the install.yaml that ARGOCD_INSTALL names.
func argoFiles(t testing.TB) map[string]string {
	files := filesOf(t, "testdata/argocd", "")
	if stock := os.Getenv("ARGOCD_INSTALL"); stock != "" {
		text, err := os.ReadFile(stock)
		must(t, err)
		files["argocd/install.yaml"] = string(text)
	}
	return files
}

// argoProgram runs Redis, and all of Argo CD but Dex and the notifications. The API is at port 8080 of the cluster's address.
func argoProgram(c *cluster, container corev1.Container, dir string) *hostpods.Program {
	redis, repoServer, server := c.address+":6379", c.address+":8081", c.address+":8080"
	if imageName(container) == "redis" {
		command := slices.Concat([]string{installed("redis-server")}, container.Args, []string{"--bind", c.address})
		return &hostpods.Program{Name: "redis", Command: command}
	}
	line := slices.Concat(container.Command, container.Args)
	if imageName(container) != "argocd" || len(line) == 0 {
		return nil
	}
	p := &hostpods.Program{Name: path.Base(line[0]), Command: append([]string{installed("argocd")}, line[1:]...)}
	var flags []string
	switch p.Name {
	case "argocd": // the init container of Redis
	case "argocd-repo-server":
		flags = []string{"--address", c.address, "--metrics-address", c.address, "--redis", redis}
	case "argocd-server":
		flags = []string{"--address", c.address, "--metrics-address", c.address, "--redis", redis, "--repo-server", repoServer}
		flags = append(flags, "--insecure")
	case "argocd-application-controller":
		flags = []string{"--metrics-port", "0", "--redis", redis, "--repo-server", repoServer}
		p.After = []string{redis, repoServer, server}
	case "argocd-applicationset-controller":
		flags = []string{"--metrics-addr", "0", "--probe-addr", "0", "--webhook-addr", c.address + ":7000"}
		flags = append(flags, "--argocd-repo-server", repoServer)
		p.After = []string{redis, repoServer, server}
	default:
		return nil
	}
	p.Command = append(p.Command, flags...)
	p.Env = []string{
		"ARGOCD_FAKE_IN_CLUSTER=true", "ARGOCD_GPG_ENABLED=false", "KUBECACHEDIR=" + dir,
		"ARGOCD_ASK_PASS_SOCK=askpass.sock", "ARGOCD_PLUGINSOCKFILEPATH=" + installed(""), "ARGOCD_TLS_DATA_PATH=" + dir,
	}
	if !c.stockTiming {
		// Argo CD does not poll, so that it sees a commit when the test says so.
		p.Env = append(p.Env, "ARGOCD_SYNC_WAVE_DELAY=0", "ARGOCD_RECONCILIATION_TIMEOUT=24h")
	}
	return p
}

// argoRefresh refreshes root before the others. Otherwise a commit that changes an Application and its
// manifests would cause one sync or two, by chance.
func argoRefresh(c *cluster) {
	c.t.Helper()
	await(c.t, "the Application root in "+c.name, func() error {
		if !slices.ContainsFunc(c.list(applications), isRoot) {
			return errors.New("it does not exist")
		}
		return nil
	})
	for _, app := range c.list(applications) {
		if isRoot(app) {
			c.annotate(applications, &app, refreshApplication, "normal")
		}
	}
	await(c.t, "the Application root in "+c.name, func() (err error) {
		for _, app := range c.list(applications) {
			if isRoot(app) {
				_, err = applicationVerdict(&app, c.head)
			}
		}
		return err
	})
	for _, set := range c.list(applicationSets) {
		c.annotate(applicationSets, &set, refreshSet, "true")
	}
	await(c.t, "the ApplicationSets in "+c.name, func() error { return setsRefreshed(c) })
	for _, app := range slices.DeleteFunc(c.list(applications), isRoot) {
		c.annotate(applications, &app, refreshApplication, "normal")
	}
}

func isRoot(app unstructured.Unstructured) bool { return app.GetName() == "root" }

func setsRefreshed(c *cluster) error {
	for _, set := range c.list(applicationSets) {
		if set.GetAnnotations()[refreshSet] != "" || condition(&set, "ResourcesUpToDate")["status"] != "True" {
			return fmt.Errorf("%s is not up to date: %v", nameOf(&set), set.Object["status"])
		}
	}
	return nil
}

func argoVerdict(c *cluster) (failed []string, err error) {
	all := c.list(applications)
	if len(all) == 0 {
		return nil, errors.New("there is no Application")
	}
	for _, app := range all {
		givenUp, err := applicationVerdict(&app, c.head)
		if err != nil {
			return nil, fmt.Errorf("%s: %w; conditions: %v", nameOf(&app), err, nested.Field(app.Object, "status", "conditions"))
		}
		if givenUp {
			failed = append(failed, nameOf(&app))
		}
	}
	return failed, setsRefreshed(c)
}

// applicationVerdict returns an error while Argo CD has work left for an Application with one source.
func applicationVerdict(app *unstructured.Unstructured, commit string) (givenUp bool, err error) {
	source, status := nested.Map(app.Object, "spec", "source"), nested.Map(app.Object, "status")
	revision := commit
	if source["chart"] != nil {
		revision = nested.String(source, "targetRevision")
	}
	sync, health := nested.String(status, "sync", "status"), nested.String(status, "health", "status")
	operation := nested.Map(status, "operationState")
	switch phase := operation["phase"]; {
	case app.GetDeletionTimestamp() != nil:
		return false, errors.New("it is being deleted")
	case app.GetAnnotations()[refreshApplication] != "":
		return false, errors.New("it is not refreshed")
	case app.Object["operation"] != nil || phase == "Running":
		return false, fmt.Errorf("a sync runs: %v", operation["message"])
	case nested.String(status, "sync", "revision") != revision:
		return false, fmt.Errorf("it is %s at %q, not at %s", sync, nested.String(status, "sync", "revision"), revision)
	case fmt.Sprint(nested.Map(status, "sync", "comparedTo", "source")) != fmt.Sprint(source):
		return false, errors.New("it was compared with another source")
	case sync == "Synced" && health == "Healthy":
		return false, nil
	case sync == "OutOfSync" && nested.Field(app.Object, "spec", "syncPolicy", "automated") == nil:
		return false, nil
	case phase == "Failed" && nested.String(operation, "syncResult", "revision") == revision:
		return true, nil
	}
	return false, fmt.Errorf("it is %s and %s", sync, health)
}

// condition returns the condition of a type, or nil.
func condition(u *unstructured.Unstructured, kind string) map[string]any {
	for _, c := range nested.Maps(u.Object, "status", "conditions") {
		if c["type"] == kind {
			return c
		}
	}
	return nil
}
