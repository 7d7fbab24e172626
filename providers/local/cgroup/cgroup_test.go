package cgroup

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
	"testing/fstest"
)

func TestPlan(t *testing.T) {
	const v1 = "9:name=systemd:/user.slice\n4:memory:/job/7\n3:cpu,cpuacct:/docker/abc\n2:rdma:/\n0::/\n"
	for name, test := range map[string]struct {
		files []string
		own   string
		want  []Group
	}{
		"v2": {[]string{"cgroup.controllers", "user.slice/cgroup.procs"}, "0::/user.slice\n", []Group{{"", Root + "/n"}}},
		"v1": {
			[]string{"systemd/cgroup.procs", "systemd/user.slice/x", "memory/cgroup.procs", "memory/job/7/x", "cpu,cpuacct/cgroup.procs", "unified/cgroup.controllers"}, v1,
			[]Group{{"systemd", Root + "/systemd/user.slice/n"}, {"memory", Root + "/memory/job/7/n"}, {"cpu,cpuacct", Root + "/cpu,cpuacct/n"}},
		},
		"not mounted": {nil, v1, nil},
	} {
		root := fstest.MapFS{}
		for _, file := range test.files {
			root[file] = &fstest.MapFile{}
		}
		if got := plan(root, test.own, "n"); !slices.Equal(got, test.want) {
			t.Errorf("%s: got %v, want %v", name, got, test.want)
		}
	}
}

func TestRemoveIgnoresOtherDirectories(t *testing.T) {
	dir := t.TempDir()
	other := filepath.Join(dir, prefix+"other")
	if err := os.Mkdir(other, 0o700); err != nil {
		t.Fatal(err)
	}
	listed := other + "\n" + Root + "/../../.." + other + "\n" + Root + "/" + prefix + "gone-with-a-reboot"
	if err := os.WriteFile(record(dir), []byte(listed), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := Remove(dir); err != nil {
		t.Fatal(err)
	}
	if _, err := os.Stat(other); err != nil {
		t.Error(err)
	}
}
