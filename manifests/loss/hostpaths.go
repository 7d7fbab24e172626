package loss

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/verify"
)

// hostPaths returns items for data that pods store on their nodes without a claim.
func (j *judge) hostPaths() []Item {
	var out []Item
	for i := range j.Live {
		l := &j.Live[i]
		if l.Object == nil || !kinds.Of(l.ID.GroupKind()).DataOnNodes {
			continue
		}
		if paths, fields := directories(l.Object); len(paths) > 0 {
			out = append(out, j.onNodes(l, paths, fields))
		}
	}
	return out
}

// directories returns the directories of nodes in which a workload may store data, and the
// fields that define them.
func directories(workload *unstructured.Unstructured) (paths []string, fields []Field) {
	pod := nested.Map(workload.Object, "spec", "template", "spec")
	for _, v := range nested.Maps(pod, "volumes") {
		if at := dataPath(v); at != "" && written(pod, v["name"]) {
			paths = append(paths, at)
			fields = append(fields, Field{Path: fmt.Sprintf("spec.template.spec.volumes[%v].hostPath", v["name"])})
		}
	}
	return paths, fields
}

func (j *judge) onNodes(l *verify.Live, paths []string, fields []Field) Item {
	item := Item{What: Data, ID: l.ID, Class: Lost, By: last(l.Writers), Fields: fields}
	if class, reason, settled := j.harmless(volume{}, l); settled {
		item.Class, item.Reason = class, reason
		return item
	}
	item.Reason = "its pods may store data in " + bounded(strings.Join(paths, ", ")) +
		" on their nodes (hostPath), which are deleted with the cluster"
	return item
}

// ofNodes contains the system directories of nodes.
var ofNodes = []string{
	"/bin", "/boot", "/dev", "/etc", "/lib", "/lib64", "/proc", "/run", "/sbin", "/sys", "/tmp", "/usr", "/opt/bin", "/opt/cni",
	"/var/cache", "/var/lock", "/var/log", "/var/run", "/var/tmp",
	"/var/lib/cni", "/var/lib/containerd", "/var/lib/containers", "/var/lib/crio", "/var/lib/csi", "/var/lib/docker",
	"/var/lib/etcd", "/var/lib/kubelet", "/var/lib/rancher", "/var/snap/microk8s",
}

// dataPath returns the path of a hostPath volume, or an empty string if it cannot contain data
// of the pod. It excludes parents of system directories, because pods mount them to read the
// system.
func dataPath(volume map[string]any) string {
	host := nested.Map(volume, "hostPath")
	at := nested.String(host, "path")
	if at == "" || slices.Contains([]any{"Socket", "CharDevice", "BlockDevice"}, host["type"]) || strings.HasSuffix(at, ".sock") {
		return ""
	}
	at = path.Clean(at)
	within := func(inner, outer string) bool {
		return inner == outer || strings.HasPrefix(inner, strings.TrimSuffix(outer, "/")+"/")
	}
	ofProducts := kinds.Collect(func(p *kinds.Product) []string { return p.NodeDirectories })
	if slices.ContainsFunc(append(ofProducts, ofNodes...), func(dir string) bool { return within(at, dir) || within(dir, at) }) {
		return ""
	}
	return at
}

// written reports whether a container can write to a volume. It ignores init containers,
// because they run again in a new cluster. Sidecars count.
func written(pod map[string]any, volume any) bool {
	containers := nested.Maps(pod, "containers")
	for _, c := range nested.Maps(pod, "initContainers") {
		if c["restartPolicy"] == "Always" {
			containers = append(containers, c)
		}
	}
	return slices.ContainsFunc(containers, func(c map[string]any) bool {
		return slices.ContainsFunc(nested.Maps(c, "volumeMounts"), func(m map[string]any) bool {
			return m["name"] == volume && m["readOnly"] != true
		})
	})
}
