package lint

import (
	"slices"
	"strconv"
	"strings"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds/removals"
)

// Setting is a flag that an object passes to a component of Kubernetes.
type Setting struct {
	Object manifests.Object
	// Component is the program, for example kubelet or kubeadm.
	Component string
	// Flag has no leading dashes. Value may be secret, so findings do not quote it.
	Flag, Value string
	// Release is the version of the component. Empty means Input.Release.
	Release string
	// Caveat is why a new cluster may come up even if the component refuses the flag, or empty.
	Caveat string
}

// settings finds flags and values that keep a component from starting.
func settings(c *checker) {
	for _, s := range c.in.Settings {
		release := c.release
		if own, err := parseRelease(s.Release); s.Release != "" && err == nil {
			release = own
		}
		it := index.NewItem(s.Object)
		for _, r := range s.refused(release) {
			if minor(r.In) > release+1 || r.Kind == removals.Locked && emulates(c, s) {
				continue
			}
			what, how, fix := describeSetting(r)
			what += " of " + s.Component
			f := finding{rule: "removed-setting", subject: what, fix: fix, caveat: s.Caveat}
			c.report(it, removedIn(release, minor(r.In), f, what, how))
		}
	}
}

// emulates reports whether the component acts like an older release, in which a gate may be unlocked.
func emulates(c *checker, s Setting) bool {
	return slices.ContainsFunc(c.in.Settings, func(o Setting) bool { return o.Component == s.Component && o.Flag == "emulated-version" })
}

// refused returns the changes after which the component refuses the setting.
func (s Setting) refused(release minor) (rows []removals.Row) {
	flag := strings.ReplaceAll(s.Flag, "_", "-")
	if r, ok := removals.Find(removals.Flag, s.Component, flag); ok {
		return []removals.Row{r}
	}
	// A value that is encrypted or has a variable may still become the right one.
	if r, ok := removals.Find(removals.Value, s.Component, flag); ok && s.Value != r.Detail && isWord(s.Value) {
		return []removals.Row{r}
	}
	for entry := range strings.SplitSeq(s.Value, ",") {
		switch flag {
		case "feature-gates":
			rows = append(rows, refusedGate(s.Component, entry, release)...)
		case "enable-admission-plugins", "disable-admission-plugins":
			if r, ok := removals.Find(removals.Admission, s.Component, strings.TrimSpace(entry)); ok {
				rows = append(rows, r)
			}
		}
	}
	return rows
}

func isWord(s string) bool { return s != "" && strings.Trim(s, "abcdefghijklmnopqrstuvwxyz") == "" }

// refusedGate returns the removal or the lock of a gate that is written as NAME=VALUE. A lock comes
// first, so it counts until the release has the removal.
func refusedGate(component, entry string, release minor) []removals.Row {
	name, text, _ := strings.Cut(entry, "=")
	name = strings.TrimPrefix(strings.TrimSpace(name), "kube:")
	scope := ""
	if component == "kubeadm" {
		scope = component
	}
	value, err := strconv.ParseBool(strings.TrimSpace(text))
	lock, locked := removals.Find(removals.Locked, scope, name)
	end, removed := removals.Find(removals.Gate, scope, name)
	switch {
	case locked && err == nil && strconv.FormatBool(value) != lock.Detail && (!removed || minor(end.In) > release):
		return []removals.Row{lock}
	case removed:
		return []removals.Row{end}
	}
	return nil
}

func describeSetting(r removals.Row) (what, how, fix string) {
	switch r.Kind {
	case removals.Locked:
		return "feature gate " + r.Name, "locked to " + r.Detail, ""
	case removals.Gate:
		return "feature gate " + r.Name, "removed", ""
	case removals.Admission:
		return "admission plugin " + r.Name, "removed", ""
	case removals.Value:
		return "flag --" + r.Name, "limited to the value " + r.Detail, "Set it to " + r.Detail + ", and run the cloud's own controller manager."
	}
	return "flag --" + r.Name, "removed", ""
}
