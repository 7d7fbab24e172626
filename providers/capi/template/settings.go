package template

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/version"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/sortedmap"
)

// Setting is a flag that kubeadm passes to a component of Kubernetes. Feature gates in configuration
// files count as the flag feature-gates.
type Setting struct {
	Source
	// Component is the program, for example kubelet or kubeadm.
	Component   string
	Flag, Value string
	// Version is set for workers that have another minor version than the control plane.
	Version string
	// Caveat is why a new cluster may come up even if the component refuses the flag, or empty.
	Caveat string

	// field is the JSON pointer of the field that has the flag.
	field string
}

// Settings returns the flags in the kubeadm configurations that the cluster uses.
func (m *Manifests) Settings() []Setting { return Settings(slices.Concat(m.Shared, m.Sources())) }

// Settings returns the flags in the kubeadm configurations that the Cluster among the sources uses.
func Settings(sources []Source) (out []Setting) {
	wanted := KubernetesVersion(sources)
	for _, src := range sources {
		spec := nested.Map(src.Object.Object, "spec")
		switch kind := src.Object.GetKind(); {
		case isCluster(src.Object):
			out = append(out, settingsOf(named(sources, nested.Map(spec, "controlPlaneRef")))...)
			out = append(out, classSettings(sources, nested.Map(spec, "topology"))...)
		case kind == "MachineDeployment", kind == "MachineSet", kind == "MachinePool":
			out = append(out, workerSettings(sources, spec, wanted)...)
		}
	}
	if wanted == "" {
		addCaveat(out, "the manifests name no Kubernetes version")
	}
	return out
}

func workerSettings(sources []Source, spec map[string]any, wanted string) []Setting {
	machine := nested.Map(spec, "template", "spec")
	out := settingsOf(named(sources, nested.Map(machine, "bootstrap", "configRef")))
	if own := nested.String(machine, "version"); minorOf(own) != minorOf(wanted) {
		for i := range out {
			out[i].Version = own
		}
	}
	if nested.Int(spec, 1, "replicas") == 0 {
		addCaveat(out, "no machine uses it now")
	}
	return out
}

// minorOf returns the minor number of a Kubernetes version, or 0 if the text is not one.
func minorOf(text string) int {
	v, err := version.ParseGeneric(text)
	if err != nil || v.Major() != 1 {
		return 0
	}
	return int(v.Minor())
}

func addCaveat(settings []Setting, reason string) {
	for i := range settings {
		settings[i].Caveat = cmp.Or(settings[i].Caveat, reason)
	}
}

// named returns the source that a reference names. Its Object is nil if there is none.
func named(sources []Source, ref map[string]any) Source {
	if at := indexOf(sources, text(ref["kind"]), text(ref["name"])); at >= 0 {
		return sources[at]
	}
	return Source{}
}

// configAt has the JSON pointer of the kubeadm configuration in each kind.
var configAt = map[string]string{
	"KubeadmControlPlane":         "/spec/kubeadmConfigSpec",
	"KubeadmControlPlaneTemplate": "/spec/template/spec/kubeadmConfigSpec",
	"KubeadmConfig":               "/spec",
	"KubeadmConfigTemplate":       "/spec/template/spec",
}

// flagFields are the fields of a kubeadm configuration with flags. Workers use only the last one.
var flagFields = []struct{ field, component string }{
	{"/clusterConfiguration/apiServer/extraArgs", "kube-apiserver"},
	{"/clusterConfiguration/controllerManager/extraArgs", "kube-controller-manager"},
	{"/clusterConfiguration/scheduler/extraArgs", "kube-scheduler"},
	{"/clusterConfiguration/featureGates", "kubeadm"},
	{"/initConfiguration/nodeRegistration/kubeletExtraArgs", "kubelet"},
	{joinArgs, "kubelet"},
}

const joinArgs = "/joinConfiguration/nodeRegistration/kubeletExtraArgs"

func settingsOf(src Source) []Setting {
	if src.Object == nil {
		return nil
	}
	return settingsIn(src, src.Object.GetKind(), src.Object.Object)
}

// settingsIn returns the flags in the content of an object of a kind.
func settingsIn(src Source, kind string, content map[string]any) (out []Setting) {
	root, ok := configAt[kind]
	if !ok {
		return nil
	}
	config := nested.Map(content, segments(root)...)
	for _, f := range flagFields {
		if f.field != joinArgs && !strings.HasPrefix(kind, "KubeadmControlPlane") {
			continue
		}
		value := nested.Field(config, segments(f.field)...)
		args := arguments(value)
		if f.component == "kubeadm" {
			args = gateArguments(value)
		}
		for _, arg := range args {
			s := Setting{Source: src, Component: f.component, Flag: arg[0], Value: arg[1], field: root + f.field}
			if f.field == joinArgs && kind == "KubeadmControlPlane" && nested.Int(content, 1, "spec", "replicas") <= 1 {
				s.Caveat = "only further machines of the control plane use it"
			}
			out = append(out, s)
		}
	}
	for _, file := range nested.Maps(config, "files") {
		gates, used := kubeletFile(file, config, out)
		for _, arg := range gateArguments(gates) {
			s := Setting{Source: src, Component: "kubelet", Flag: arg[0], Value: arg[1], field: root + "/files"}
			if !used {
				s.Caveat = "the kubelet may not read " + nested.String(file, "path")
			}
			out = append(out, s)
		}
	}
	return out
}

func segments(pointer string) []string { return strings.Split(strings.TrimPrefix(pointer, "/"), "/") }

// arguments returns the names and values in a map (v1beta1) or a list (v1beta2).
func arguments(field any) (out [][2]string) {
	byName, _ := field.(map[string]any)
	for name, value := range sortedmap.All(byName) {
		out = append(out, [2]string{name, text(value)})
	}
	list, _ := field.([]any)
	for _, entry := range list {
		arg, _ := entry.(map[string]any)
		out = append(out, [2]string{text(arg["name"]), text(arg["value"])})
	}
	return out
}

func gateArguments(field any) (out [][2]string) {
	gates, _ := field.(map[string]any)
	for name, value := range sortedmap.All(gates) {
		if on, ok := value.(bool); ok { // in a patch, null removes the gate
			out = append(out, [2]string{"feature-gates", fmt.Sprintf("%s=%t", name, on)})
		}
	}
	return out
}

// kubeletFile returns the feature gates in a KubeletConfiguration or in a patch of it, and reports
// whether kubeadm or the kubelet is told to read the file.
func kubeletFile(file, config map[string]any, flags []Setting) (gates any, used bool) {
	name, content := nested.String(file, "path"), nested.String(file, "content")
	var parsed map[string]any
	if !strings.Contains(content, "featureGates") || yaml.Unmarshal([]byte(content), &parsed) != nil {
		return nil, false
	}
	dir, patch := path.Dir(name), strings.HasPrefix(path.Base(name), "kubeletconfiguration")
	if !patch && parsed["kind"] != "KubeletConfiguration" {
		return nil, false
	}
	for _, phase := range []string{"initConfiguration", "joinConfiguration"} {
		used = used || patch && path.Clean(nested.String(config, phase, "patches", "directory")) == dir
	}
	return parsed["featureGates"], used || slices.ContainsFunc(flags, func(s Setting) bool {
		// kubeadm overwrites its own file.
		own := s.Flag == "config" && s.Value == name && name != "/var/lib/kubelet/config.yaml"
		return s.Component == "kubelet" && (own || s.Flag == "config-dir" && path.Clean(s.Value) == dir && path.Ext(name) == ".conf")
	})
}
