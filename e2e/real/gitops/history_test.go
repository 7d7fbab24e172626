//go:build real

package gitops

import (
	"cmp"
	"context"
	"maps"
	"path"
	"reflect"
	"strings"
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/dynamic/dynamicinformer"
	"k8s.io/client-go/tools/cache"

	"github.com/refloat-dev/refloat/internal/nested"
)

var (
	core         = schema.GroupVersion{Version: "v1"}
	pods         = core.WithResource("pods")
	secrets      = core.WithResource("secrets")
	configMaps   = core.WithResource("configmaps")
	claims       = core.WithResource("persistentvolumeclaims")
	jobs         = schema.GroupVersionResource{Group: "batch", Version: "v1", Resource: "jobs"}
	deployments  = schema.GroupVersionResource{Group: "apps", Version: "v1", Resource: "deployments"}
	statefulSets = deployments.GroupVersion().WithResource("statefulsets")
)

// history counts what happens in a cluster from its start. It watches, because hooks get deleted. Its events are:
//
//	Job shop/migrate is created
//	PersistentVolumeClaim shop/data is deleted
//	Secret shop/db changes password
//	Deployment shop/web restarts its pods
//	Pod shop/web- is deleted
//
// An object with generateName counts under that prefix.
type history struct {
	mutex  sync.Mutex
	events map[string]int
}

func newHistory() *history { return &history{events: map[string]int{}} }

// counts returns how often each event has happened.
func (h *history) counts() map[string]int {
	h.mutex.Lock()
	defer h.mutex.Unlock()
	return maps.Clone(h.events)
}

// record watches until ctx ends.
func (h *history) record(ctx context.Context, objects dynamic.Interface) {
	factory := dynamicinformer.NewDynamicSharedInformerFactory(objects, 0)
	for _, resource := range []schema.GroupVersionResource{pods, secrets, configMaps, claims, jobs, deployments, statefulSets} {
		_, _ = factory.ForResource(resource).Informer().AddEventHandler(cache.ResourceEventHandlerFuncs{
			AddFunc:    func(object any) { h.add(object, "is created") },
			UpdateFunc: h.addChanges,
			DeleteFunc: func(object any) { h.add(object, "is deleted") },
		})
	}
	factory.Start(ctx.Done())
	<-ctx.Done()
	factory.Shutdown()
}

func (h *history) addChanges(oldObject, newObject any) {
	before, after := oldObject.(*unstructured.Unstructured), newObject.(*unstructured.Unstructured)
	switch after.GetKind() {
	case "Secret":
		for key, value := range nested.Map(before.Object, "data") {
			if nested.Field(after.Object, "data", key) != value {
				h.add(after, "changes "+key)
			}
		}
	case "Deployment", "StatefulSet":
		if !reflect.DeepEqual(nested.Map(before.Object, "spec", "template"), nested.Map(after.Object, "spec", "template")) {
			h.add(after, "restarts its pods")
		}
	}
}

func (h *history) add(object any, event string) {
	if last, missed := object.(cache.DeletedFinalStateUnknown); missed {
		object = last.Obj
	}
	u := object.(*unstructured.Unstructured)
	ofJob := u.GetKind() == "Pod" && u.GetLabels()["job-name"] != ""
	if !ofTheTeam(u) || ofJob || isReleaseRecord(u) {
		return
	}
	h.mutex.Lock()
	defer h.mutex.Unlock()
	h.events[stableName(u)+" "+event]++
}

// stableName is the same in each cluster.
func stableName(u *unstructured.Unstructured) string {
	name := cmp.Or(u.GetGenerateName(), hookSuffix.ReplaceAllString(u.GetName(), ""))
	return u.GetKind() + " " + path.Join(u.GetNamespace(), name)
}

// ofTheTeam reports whether an object is neither a part of Kubernetes nor of the tool's installation.
func ofTheTeam(u *unstructured.Unstructured) bool {
	namespace, group := u.GetNamespace(), u.GroupVersionKind().Group
	if u.GetKind() == "Namespace" {
		namespace = u.GetName()
	}
	switch {
	case strings.HasPrefix(namespace, "kube-") || namespace == "default" || u.GetName() == "kube-root-ca.crt":
		return false
	case namespace == "argocd" || namespace == "flux-system":
		return group == applications.Group || strings.HasSuffix(group, ".fluxcd.io") || isReleaseRecord(u)
	}
	return true
}

func isReleaseRecord(u *unstructured.Unstructured) bool {
	return u.Object["type"] == "helm.sh/release.v1"
}
