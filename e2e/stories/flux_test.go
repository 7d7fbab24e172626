//go:build e2e

package stories

import (
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/e2e/support/casetest"
	"github.com/refloat-dev/refloat/e2e/support/charttest"
)

// fluxRepository has only Flux objects: Kustomizations for artifacts, and releases of the charts in
// testdata/charts.
type fluxRepository struct {
	// name is the prefix of its clusters' names.
	name string
	dir  string
	// The addresses of the repositories from which it takes each chart.
	podinfo, certManager, gateway string
}

func ownFleet(t *testing.T) fluxRepository {
	t.Helper()
	return fluxRepository{
		name: "flux", dir: casetest.Dir(t, "../testdata/fleet.txtar"),
		podinfo: "https://apps.example.com/charts", certManager: "oci://security.example.com/charts", gateway: "oci://network.example.com/charts",
	}
}

// serveCharts serves the charts, and returns the field of a plan that selects the server.
func (f fluxRepository) serveCharts(t *testing.T) (mirrors string) {
	t.Helper()
	server := charttest.New(t)
	charts := os.DirFS("../testdata/charts")
	for _, name := range []string{"podinfo", "cert-manager", "edge"} {
		server.Add(charttest.PackDir(t, charts, name))
	}
	newer := filesOf(t, "../testdata/charts/podinfo", "")
	newer["Chart.yaml"] = strings.Replace(newer["Chart.yaml"], "6.7.0", "6.8.0-rc.1", 1)
	server.Add(charttest.Pack(newer))
	return fmt.Sprintf(`  dependencyMirrors:
    - {from: %q, to: %q}
    - {from: %q, to: %q}
    - {from: %q, to: %q}
`, f.podinfo, server.Repository(), f.certManager, server.OCI(), f.gateway, server.OCI())
}

// fluxReport has additional fields of a report that these tests need.
type fluxReport struct {
	Sources []struct{ URL, Chart, Version, Digest string } `json:"sources"`
	Waves   []struct {
		Number  int `json:"number"`
		Objects []struct {
			ID string `json:"id"`
		} `json:"objects"`
	} `json:"waves"`
}

func rebuildFromFlux(t *testing.T, f fluxRepository) {
	mirrors := f.serveCharts(t)
	repo := newRepository(t, filesOf(t, f.dir, ""))
	for cluster, podinfo := range map[string]string{"staging": "6.8.0-rc.1", "production": "6.7.0"} {
		t.Run(cluster, func(t *testing.T) {
			name := f.name + "-" + cluster
			plan := repo.plan(t, name, mirrors, "clusters/"+cluster)
			out := box.must(t, "rebuild", "-f", plan, "--confirm", name, "-o", "json").stdout
			assertVerified(t, parseReport(t, out))
			var r fluxReport
			if err := json.Unmarshal([]byte(out), &r); err != nil {
				t.Fatal(err)
			}
			var charts []string
			for _, c := range r.Sources {
				charts = append(charts, strings.TrimSpace(c.URL+" "+c.Chart)+" "+c.Version)
				if !strings.HasPrefix(c.Digest, "sha256:") {
					t.Errorf("%s has the digest %q", c.URL, c.Digest)
				}
			}
			if want := []string{
				f.podinfo + " podinfo " + podinfo,
				f.gateway + "/edge 1.8.0",
				f.certManager + "/cert-manager 1.15.0",
			}; !slices.Equal(charts, want) {
				t.Errorf("charts %q, want %q", charts, want)
			}
			assertFluxOrder(t, name)
			box.must(t, "verify", name, "-n", "default")
			box.must(t, "teardown", name, "-n", "default", "--confirm", name)
		})
	}
}

// assertFluxOrder checks in the audit log of the new cluster that objects were written in the order
// of Flux, and only with the field managers of the tools.
func assertFluxOrder(t *testing.T, name string) {
	t.Helper()
	events := readAudit(t, box.planeDir(t, name))
	first := map[string]int{}
	for i, e := range events {
		if e.Verb != "patch" || e.ResponseStatus.Code >= 300 || !strings.Contains(e.RequestURI, "fieldManager=") || e.ObjectRef.Subresource != "" {
			continue
		}
		if _, seen := first[e.object()]; !seen {
			first[e.object()] = i
		}
	}
	before := func(a, b string) {
		t.Helper()
		x, okA := first[a]
		y, okB := first[b]
		if !okA || !okB || x >= y {
			t.Errorf("%s (written %t, event %d) before %s (written %t, event %d): want so", a, okA, x, b, okB, y)
		}
	}
	const gateway = "gateway.networking.k8s.io"
	before("apps/deployments/cert-manager/cert-manager", "cert-manager.io/clusterissuers//letsencrypt")
	before("batch/jobs/cert-manager/cert-manager-startupapicheck", "cert-manager.io/clusterissuers//letsencrypt")
	before("apps/deployments/cert-manager/cert-manager", "batch/jobs/cert-manager/cert-manager-startupapicheck")
	before("batch/jobs/envoy-gateway-system/envoy-gateway-certgen", "apps/deployments/envoy-gateway-system/envoy-gateway")
	before("apps/deployments/envoy-gateway-system/envoy-gateway", gateway+"/gateways/envoy-gateway-system/envoy")
	before("cert-manager.io/clusterissuers//letsencrypt", "apps/deployments/podinfo/podinfo")
	before(gateway+"/gateways/envoy-gateway-system/envoy", gateway+"/httproutes/podinfo/podinfo")
	if n := writesBy(events, "helm-controller")["cert-manager.io/clusterissuers//letsencrypt"]; n > 0 {
		t.Error("the issuer is written as helm-controller, which does not keep it")
	}
	if writesBy(events, "kustomize-controller")["cert-manager.io/clusterissuers//letsencrypt"] != 1 || writesBy(events, "helm-controller")["apps/deployments/podinfo/podinfo"] != 1 {
		t.Error("objects are not written once by the managers of the tools that keep them")
	}
}

// TestFluxComesBackLast rebuilds a cluster whose repository installs the definitions of Flux. The
// Flux objects must be applied after the workloads that they declare.
func TestFluxComesBackLast(t *testing.T) {
	parallel(t)
	fluxComesBackLast(t, ownFleet(t))
}

func fluxComesBackLast(t *testing.T, f fluxRepository) {
	name, files, mirrors := f.name+"-whole", filesOf(t, f.dir, ""), f.serveCharts(t)
	kinds := "apiVersion: v1\nkind: Namespace\nmetadata: {name: flux-system}\n"
	for _, k := range [][3]string{
		{"kustomize.toolkit.fluxcd.io", "v1", "Kustomization"}, {"helm.toolkit.fluxcd.io", "v2", "HelmRelease"},
		{"source.toolkit.fluxcd.io", "v1", "GitRepository"}, {"source.toolkit.fluxcd.io", "v1", "OCIRepository"},
		{"source.toolkit.fluxcd.io", "v1", "HelmRepository"}, {"source.extensions.fluxcd.io", "v1beta1", "ArtifactGenerator"},
	} {
		kinds += definition(k[0], k[1], k[2])
	}
	files["clusters/staging/flux-system/gotk-components.yaml"] = kinds
	files["clusters/staging/flux-system/gotk-sync.yaml"] = `apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: flux-system, namespace: flux-system}
spec: {interval: 1m, url: "https://git.example.com/fleet.git", ref: {branch: main}}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: flux-system, namespace: flux-system}
spec: {interval: 10m, path: ./clusters/staging, prune: true, sourceRef: {kind: GitRepository, name: flux-system}}
`
	files["clusters/staging/flux-system/kustomization.yaml"] = "apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\nresources: [gotk-components.yaml, gotk-sync.yaml]\n"
	repo := newRepository(t, files)
	plan := repo.plan(t, name, mirrors, "clusters/staging")
	assertVerified(t, parseReport(t, box.must(t, "rebuild", "-f", plan, "--confirm", name, "-o", "json").stdout))
	events := readAudit(t, box.planeDir(t, name))
	at := func(object string) int {
		t.Helper()
		for i, e := range events {
			if e.object() == object && e.Verb == "patch" && e.ResponseStatus.Code < 300 {
				return i
			}
		}
		t.Errorf("%s was not applied", object)
		return -1
	}
	for object, definition := range map[string]string{
		"apps/deployments/podinfo/podinfo":            "helm.toolkit.fluxcd.io/helmreleases/podinfo/podinfo",
		"cert-manager.io/clusterissuers//letsencrypt": "kustomize.toolkit.fluxcd.io/kustomizations/flux-system/infra-configs",
		"/namespaces/podinfo/podinfo":                 "kustomize.toolkit.fluxcd.io/kustomizations/flux-system/apps",
	} {
		if at(object) >= at(definition) {
			t.Errorf("%s is applied before %s, which it declares", definition, object)
		}
	}
	box.must(t, "teardown", name, "-n", "default", "--confirm", name)
}
