package lint

import (
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/check/images"
	"github.com/refloat-dev/refloat/manifests/gitops/argocd"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	"github.com/refloat-dev/refloat/manifests/render/envsubst"
)

// invalidObjects reports Input.Invalid. Without keys, a rendering lacks the values that are encrypted or in a Secret.
func invalidObjects(c *checker) {
	unreadInput := images.UnreadInputs(c.in.forImages())
	for _, p := range c.in.Invalid {
		f := finding{rule: p.Rule, severity: p.Severity, message: strings.ReplaceAll(p.Message, "{}", "{ }")}
		if _, unread := unreadInput(p.Origin.Unit); unread || c.in.Stripped {
			f.caveat = "the cause may be a secret value, which is unknown here"
		}
		it := c.itemOf(p)
		scalesToZero := it.Spec["minReplicas"] == int64(0) && nested.Int(it.Spec, 0, "maxReplicas") > 0
		if it.ID.Kind == "HorizontalPodAutoscaler" && scalesToZero && releaseAssumed(c) {
			f.caveat = "the feature gate HPAScaleToZero allows 0, and is on from Kubernetes 1.37"
		}
		c.report(it, f)
	}
}

// probePorts finds probes that name a port which their container lacks. The kubelet discards the error of such a probe, so
// it never succeeds, and a liveness probe never fails. A number proves nothing, because a program can listen on any port.
func probePorts(c *checker) {
	for _, w := range c.workloads {
		for _, x := range containers(w) {
			names := kinds.Path("ports.name").Strings(x.raw)
			for _, at := range awaitedPorts {
				port := nested.String(x.raw, at.Fields()...)
				isName := validation.IsValidPortName(port) == nil && !envsubst.HasPlaceholder([]any{port, x.raw["ports"]})
				if isName && w.ID.Group == "apps" && !contains(names, port) {
					c.report(w.Item, finding{rule: "missing-port", subject: x.name, caveat: mayChangePods(c, w),
						message: fmt.Sprintf("%s of {} has no port named %s, which its %s uses", x.name, port, at.Fields()[0])})
				}
			}
		}
	}
}

var awaitedPorts = []kinds.Path{
	"readinessProbe.httpGet.port", "readinessProbe.tcpSocket.port", "startupProbe.httpGet.port", "startupProbe.tcpSocket.port",
}

// keyed is a list that server-side apply merges by keys, and in which the API server itself accepts a key twice.
type keyed struct {
	field string
	keys  []string
}

var (
	podLists       = []keyed{{"imagePullSecrets", []string{"name"}}, {"hostAliases", []string{"ip"}}}
	containerLists = []keyed{{"env", []string{"name"}}, {"ports", []string{"containerPort", "protocol"}}}
)

// listKeys finds duplicate entries.
func listKeys(c *checker) {
	for _, w := range c.workloads {
		if builtin.Lookup(w.ID.GroupKind()) == nil {
			continue // its CRD defines the keys
		}
		for _, k := range podLists {
			repeated(c, w.Item, w.Pod, k, "its pods")
		}
		for _, x := range containers(w) {
			for _, k := range containerLists {
				repeated(c, w.Item, x.raw, k, x.name)
			}
		}
	}
}

func repeated(c *checker, it *item, of map[string]any, k keyed, who string) {
	seen := map[string]bool{}
	for _, e := range nested.Maps(of, k.field) {
		key := ""
		for _, name := range k.keys {
			value := e[name]
			if value == nil && name == "protocol" {
				value = "TCP"
			}
			key += fmt.Sprintf("%v ", value)
		}
		key = key[:len(key)-1]
		if !seen[key] {
			seen[key] = true
			continue
		}
		f := finding{rule: "duplicate-list-key", subject: who + " " + k.field + " " + key,
			message: fmt.Sprintf("%s of %s has %s twice in %s", who, it.ID, key, k.field)}
		if flux.Defines(c.units[it.Origin.Unit].Definition.GroupKind()) && !it.EffectiveRules().ClientSide {
			f.stuck = fluxTool
		}
		c.report(it, f)
	}
}

const (
	// etcdBytes is the default size limit of a request to etcd.
	etcdBytes = 1536 << 10
	// annotationBytes is the size limit of all annotations of an object. Client-side apply
	// stores a copy of the object in an annotation.
	annotationBytes = 256 << 10
)

// sizes reports objects that are too large for etcd or for client-side apply.
func sizes(c *checker) {
	for _, it := range c.Items {
		size, rules := encodedSize(it.Raw), it.EffectiveRules()
		switch {
		case size > etcdBytes:
			c.report(it, finding{rule: "object-too-large", message: fmt.Sprintf(
				"%s has %d KiB, more than the %d KiB that an API server stores", it.ID, size>>10, etcdBytes>>10)})
		case size > annotationBytes && rules.ClientSide && rules.Manager == argocd.Manager:
			c.report(it, finding{rule: "last-applied-too-large", stuck: argoTool, message: fmt.Sprintf(
				"%s has %d KiB, too large for the annotation of client-side apply", it.ID, size>>10)})
		}
	}
}

// encodedSize returns the size of a value as JSON, apart from rare escapes. Encoding large CRDs would take most of lint's time.
func encodedSize(value any) (size int) {
	switch v := value.(type) {
	case string:
		return len(`""`) + len(v) + strings.Count(v, "\n") + strings.Count(v, `"`) + strings.Count(v, `\`)
	case map[string]any:
		for key, field := range v {
			size += len(`"":,`) + len(key) + encodedSize(field)
		}
	case []any:
		for _, element := range v {
			size += len(",") + encodedSize(element)
		}
	default:
		return len(fmt.Sprint(v))
	}
	return size + 1 // two brackets, and no last comma
}

// jobs reports Jobs with a TTL. They cannot be verified after they are deleted.
func jobs(c *checker) {
	for _, it := range c.OfKind(index.Job) {
		if _, ok := it.Annotations["argocd.argoproj.io/hook"]; ok || it.IsHook() {
			continue
		}
		if nested.Field(it.Spec, "ttlSecondsAfterFinished") != nil {
			c.report(it, finding{rule: "job-vanishes", message: fmt.Sprintf("%s is deleted %d seconds after it is done",
				it.ID, nested.Int(it.Spec, 0, "ttlSecondsAfterFinished"))})
		}
	}
}
