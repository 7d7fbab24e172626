package compat

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

// The repository of the benchmark has 25 applications with 10 services of 4 objects each.
const applications, services, speedRounds = 25, 10, 5

const service = `apiVersion: v1
kind: ServiceAccount
metadata: {name: NAME}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: NAME}
data: {LOG_LEVEL: info, REGION: "${REGION}"}
---
apiVersion: v1
kind: Service
metadata: {name: NAME}
spec: {selector: {app: NAME}, ports: [{name: http, port: 80, targetPort: 8080}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: NAME}
spec:
  selector: {matchLabels: {app: NAME}}
  template:
    metadata: {labels: {app: NAME}}
    spec:
      serviceAccountName: NAME
      containers:
        - name: server
          image: example.com/server
          envFrom: [{configMapRef: {name: NAME}}]
          ports: [{containerPort: 8080}]
          readinessProbe: {httpGet: {path: /ready, port: 8080}}
          resources: {requests: {cpu: 100m, memory: 64Mi}}
`

// largeRepository has an overlay on a base for each application, with entry points for both tools.
func largeRepository() Files {
	const kustomization = "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {name: %s, namespace: flux-system}\n" +
		"spec: {interval: 1h, prune: true, path: %s, sourceRef: {kind: GitRepository, name: flux-system}, postBuild: {substitute: {REGION: eu}}}\n"
	const application = "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: %s, namespace: argocd}\n" +
		"spec: {project: default, source: {repoURL: %q, path: apps/%[1]s/prod}, destination: {name: in-cluster, namespace: %[1]s}}\n"
	files := Files{"sync.yaml": fmt.Sprintf(kustomization, "flux-system", "flux")}
	for a := range applications {
		name := fmt.Sprint("app-", a)
		dir, resources := "apps/"+name, ""
		for s := range services {
			files[fmt.Sprintf("%s/base/%d.yaml", dir, s)] = strings.ReplaceAll(service, "NAME", fmt.Sprint(name, "-", s))
			resources += fmt.Sprintf("- %d.yaml\n", s)
		}
		files[dir+"/base/kustomization.yaml"] = "resources:\n" + resources
		files[dir+"/prod/namespace.yaml"] = "apiVersion: v1\nkind: Namespace\nmetadata: {name: " + name + "}\n"
		files[dir+"/prod/kustomization.yaml"] = "namespace: " + name + "\nresources: [namespace.yaml, ../base]\nimages: [{name: example.com/server, newTag: v2}]\n"
		files["flux/"+name+".yaml"] = fmt.Sprintf(kustomization, name, dir+"/prod")
		files["argocd/"+name+".yaml"] = fmt.Sprintf(application, name, argoURL)
	}
	return files
}

// Speed prints how many times faster the program refloat plans a repository than each tool renders it.
// Argo CD's time does not include its start, because its repo-server keeps running.
func Speed(ctx context.Context, out io.Writer, refloat string) error {
	dir, noDir := filepath.Abs("out/compat/large")
	fluxBuild, noFlux := build(ctx, "flux", "./flux2/v2/build", "flux-build")
	askArgo, noArgo := argoStart(ctx)
	if err := errors.Join(noDir, noFlux, noArgo, largeRepository().Write(dir)); err != nil {
		return err
	}
	run := func(args ...string) (string, error) {
		printed, err := exec.CommandContext(ctx, args[0], args[1:]...).CombinedOutput()
		return string(printed), err
	}
	peers := map[string]func() (string, error){
		"flux": func() (string, error) {
			return run(fluxBuild, "-repo", dir, "-path", dir+"/flux", "-kustomization-file", dir+"/sync.yaml")
		},
		"argocd": func() (string, error) {
			answer, err := askArgo(Input{Dir: dir, Path: "argocd", URL: argoURL})
			return fmt.Sprint(keys(answer.Objects, nil), answer.Failed), err
		},
	}
	for _, tool := range keys(peers, nil) {
		seconds, err := medians(peers[tool], func() (string, error) { return run(refloat, "plan", "--offline", "--git", dir, "--path", tool) })
		if err != nil {
			return fmt.Errorf("%s: %w", tool, err)
		}
		fmt.Fprintf(out, "render.%s.seconds %.2f s\nrender.%[1]s.refloat_seconds %.2[3]f s\nrender.%[1]s.speedup %.2[4]f x\n", tool, seconds[0], seconds[1], seconds[0]/seconds[1])
	}
	return os.RemoveAll(dir)
}

// medians lets the contenders take turns, and returns the seconds of each.
func medians(contenders ...func() (string, error)) (seconds []float64, err error) {
	all := make([][]float64, len(contenders))
	for range speedRounds {
		for i, contender := range contenders {
			began := time.Now()
			printed, err := contender()
			all[i] = append(all[i], time.Since(began).Seconds())
			if err != nil || strings.Count(printed, "Deployment") < applications*services {
				return nil, errors.Join(err, fmt.Errorf("objects are missing in the output: %.500s", printed))
			}
		}
	}
	for _, each := range all {
		slices.Sort(each)
		seconds = append(seconds, each[len(each)/2])
	}
	return seconds, nil
}
