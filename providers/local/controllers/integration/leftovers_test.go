//go:build e2e

package integration

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/providers/local/controlplane"
)

// toItems returns the names of the objects in a list.
func toItems(list client.ObjectList) ([]string, error) {
	items, err := meta.ExtractList(list)
	if err != nil {
		return nil, err
	}
	var names []string
	for _, item := range items {
		o, err := meta.Accessor(item)
		if err != nil {
			return nil, err
		}
		names = append(names, o.GetName())
	}
	return names, nil
}

// processIDs returns the processes that run in directories with this prefix, by program name.
func processIDs(t *testing.T, prefix string) map[string]int {
	t.Helper()
	found := map[string]int{}
	for _, line := range processesIn(t, prefix) {
		fields := strings.Fields(line)
		pid, err := strconv.Atoi(fields[0])
		if err != nil {
			t.Fatal(err)
		}
		found[filepath.Base(fields[1])] = pid
	}
	return found
}

// awaitProcess waits until a program runs again with another process ID. There are no events for
// processes that are not our children, so it polls.
func awaitProcess(ctx context.Context, t *testing.T, prefix, name string, old int) {
	t.Helper()
	err := wait.PollUntilContextTimeout(ctx, 50*time.Millisecond, awaitLimit, true, func(context.Context) (bool, error) {
		pid := processIDs(t, prefix)[name]
		return pid != 0 && pid != old, nil
	})
	if err != nil {
		t.Fatalf("%s does not run again: %v", name, err)
	}
}

// awaitRecords waits until every process of a cluster has its record. The next provider replaces a
// process that runs without one.
func awaitRecords(ctx context.Context, t *testing.T, stateDir, cluster string) {
	t.Helper()
	planes, err := filepath.Glob(filepath.Join(stateDir, "clusters", cluster+"-*", "plane"))
	if err != nil || len(planes) != 1 {
		t.Fatalf("control planes of cluster %s: %v, %v; want one", cluster, planes, err)
	}
	err = wait.PollUntilContextTimeout(ctx, 50*time.Millisecond, awaitLimit, true, func(context.Context) (bool, error) {
		status, err := controlplane.Inspect(planes[0])
		return status.Components.Running(), err
	})
	if err != nil {
		t.Fatalf("the processes of cluster %s are not all recorded: %v", cluster, err)
	}
}

// processesIn returns ID, command line and directory of each process that runs in a directory or
// has it in its command line.
func processesIn(t *testing.T, dir string) []string {
	t.Helper()
	files, err := filepath.Glob("/proc/[0-9]*/cmdline")
	if err != nil {
		t.Fatal(err)
	}
	var found []string
	for _, file := range files {
		raw, err := os.ReadFile(file)
		if err != nil {
			continue // the process ended meanwhile
		}
		line := filepath.Base(filepath.Dir(file)) + " " + string(bytes.ReplaceAll(raw, []byte{0}, []byte(" ")))
		// Control plane processes run in their directory and refer to it only by relative paths.
		if cwd, err := os.Readlink(filepath.Join(filepath.Dir(file), "cwd")); err == nil {
			line += " in " + cwd
		}
		if strings.Contains(line, dir) {
			found = append(found, line)
		}
	}
	return found
}
