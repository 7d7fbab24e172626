package lint

import (
	"encoding/json"
	"fmt"

	"github.com/refloat-dev/refloat/internal/memo"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	"github.com/refloat-dev/refloat/manifests/packed"
)

// keyed is a list that is merged by keys. Each entry must have a unique key.
type keyed struct {
	field string
	keys  []string
	// refused is true if the API server always rejects duplicates. Otherwise, only server-side
	// apply does.
	refused bool
}

var (
	podLists = []keyed{
		{"volumes", []string{"name"}, true},
		{"imagePullSecrets", []string{"name"}, false},
		{"topologySpreadConstraints", []string{"topologyKey", "whenUnsatisfiable"}, true},
		{"hostAliases", []string{"ip"}, false},
	}
	containerLists = []keyed{
		{"env", []string{"name"}, false},
		{"ports", []string{"containerPort", "protocol"}, false},
		{"volumeMounts", []string{"mountPath"}, true},
		{"volumeDevices", []string{"devicePath"}, true},
	}
	servicePorts = keyed{"ports", []string{"port", "protocol"}, true}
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
		names := map[string]any{"containers": []any{}}
		for _, x := range containers(w) {
			names["containers"] = append(names["containers"].([]any), x.raw)
			for _, k := range containerLists {
				repeated(c, w.Item, x.raw, k, x.name)
			}
		}
		repeated(c, w.Item, names, keyed{"containers", []string{"name"}, true}, "its pods")
	}
	for _, it := range c.OfKind(index.Service) {
		repeated(c, it, it.Spec, servicePorts, "it")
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
		if !k.refused {
			f.severity = Warning
		}
		c.report(it, f)
	}
}

// selectors reports workloads whose selector does not match their own pods.
func selectors(c *checker) {
	for _, w := range c.workloads {
		if w.ID.Group != "apps" {
			continue
		}
		raw := nested.Map(w.Spec, "selector")
		selector, ok := manifests.ParseSelector(raw)
		if len(raw) == 0 || ok && !selector.Matches(w.PodLabels) {
			c.report(w.Item, finding{
				rule:    "selector-mismatch",
				message: fmt.Sprintf("the selector of %s does not select the labels of its own pod template", w.ID),
			})
		}
	}
}

const (
	// etcdBytes is the default size limit of a request to etcd.
	etcdBytes = 1536 << 10
	// dataBytes is the size limit of the data in a Secret or ConfigMap.
	dataBytes = 1 << 20
	// annotationBytes is the size limit of all annotations of an object. Client-side apply
	// stores a copy of the object in an annotation.
	annotationBytes = 256 << 10
)

// sizes reports objects that are too large for the API server.
func sizes(c *checker) {
	clientSide := len(c.OfKind(index.Application, index.ApplicationSet)) > 0
	for _, it := range c.Items {
		size := encodedSize(it)
		switch {
		case size > etcdBytes:
			tooLarge(c, it, size, etcdBytes)
		case (it.Is(index.ConfigMap) || it.Is(index.Secret)) && payload(it) > dataBytes:
			tooLarge(c, it, payload(it), dataBytes)
		case clientSide && size > annotationBytes:
			c.report(it, finding{rule: "last-applied-too-large", message: fmt.Sprintf(
				"%s has %d KiB, too large for the annotation of client-side apply", it.ID, size>>10)})
		}
	}
}

// encodedSizes is by content, so the plans of a fleet share it.
var encodedSizes = memo.New[packed.Digest]("sizes", 4<<20, func(int, bool) int { return 200 })

// encodedSize returns the size of an object as JSON; 0 if it cannot be encoded.
func encodedSize(it *item) int {
	digest := packed.DigestOf(it.Unstructured)
	size, found := encodedSizes.Get(digest)
	if !found {
		text, _ := json.Marshal(it.Raw)
		size = len(text)
		encodedSizes.Add(digest, size)
	}
	return size
}

func tooLarge(c *checker, it *item, has, most int) {
	c.report(it, finding{
		rule:    "object-too-large",
		message: fmt.Sprintf("%s has %d KiB, more than the %d KiB that an API server stores", it.ID, has>>10, most>>10),
	})
}

// payload returns the size of a Secret or ConfigMap as the API server calculates it.
func payload(it *item) int {
	n := 0
	for _, v := range nested.StringMap(it.Raw, "data") {
		if it.Is(index.Secret) {
			n += len(v) / 4 * 3
		} else {
			n += len(v)
		}
	}
	for _, v := range nested.StringMap(it.Raw, "stringData") {
		n += len(v)
	}
	for _, v := range nested.StringMap(it.Raw, "binaryData") {
		n += len(v) / 4 * 3
	}
	return n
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
