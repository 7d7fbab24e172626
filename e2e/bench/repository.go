package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/manifests"
)

// workloads returns the objects of the clusters that are rebuilt.
func workloads(n int) []manifests.Object {
	objects := testenv.Mixed(n, "bench")
	for i := range 10 {
		objects = append(objects, testenv.Deployment("bench-0", fmt.Sprintf("web-%d", i), 2))
	}
	return objects
}

// writeRepository commits the example cluster and the objects to a new repository.
func writeRepository(ctx context.Context, dir string, objects []manifests.Object) error {
	cluster, err := os.ReadFile(filepath.Join("..", "..", "examples", "cluster", "cluster.yaml"))
	if err != nil {
		return err
	}
	var state strings.Builder
	files := map[string]string{"cluster/cluster.yaml": string(cluster)}
	for i, o := range objects {
		document, err := yaml.Marshal(o.Object)
		if err != nil {
			return err
		}
		state.WriteString("---\n" + string(document))
		const perFile = 200
		if i%perFile == perFile-1 || i == len(objects)-1 {
			files[fmt.Sprintf("state/%d.yaml", i)] = state.String()
			state.Reset()
		}
	}
	if err := writeTree(dir, files); err != nil {
		return err
	}
	return commitAll(ctx, dir)
}

// commitAll commits all files of a directory. It creates the repository if necessary.
func commitAll(ctx context.Context, dir string) error {
	for _, args := range [][]string{
		{"init", "--quiet", "--initial-branch=main"}, {"add", "--all"},
		{"-c", "user.name=bench", "-c", "user.email=bench@example.com", "-c", "commit.gpgsign=false", "commit", "--quiet", "--message", "state"},
	} {
		cmd := exec.CommandContext(ctx, "git", append([]string{"-C", dir}, args...)...)
		if out, err := cmd.CombinedOutput(); err != nil {
			return fmt.Errorf("git %s: %w: %s", args[0], err, out)
		}
	}
	return nil
}

// writeTree writes files below dir.
func writeTree(dir string, files map[string]string) error {
	for name, content := range files {
		file := filepath.Join(dir, filepath.FromSlash(name))
		if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
			return err
		}
		if err := os.WriteFile(file, []byte(content), 0o600); err != nil {
			return err
		}
	}
	return nil
}
