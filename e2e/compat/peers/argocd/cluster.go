package main

import (
	"cmp"
	"context"
	"reflect"
	"strings"

	"github.com/argoproj/argo-cd/v3/common"
	"github.com/argoproj/argo-cd/v3/pkg/apis/application/v1alpha1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

var builtinClusterScoped, apiVersions = discover()

// discover reads from the typed clients what the discovery of an API server would return.
func discover() (clusterScoped map[string]bool, versions []string) {
	clusterScoped = map[string]bool{"CustomResourceDefinition.apiextensions.k8s.io": true, "APIService.apiregistration.k8s.io": true}
	for group := range reflect.TypeFor[kubernetes.Interface]().Methods() {
		if group.Name == "Discovery" || strings.Contains(group.Name, "alpha") || strings.Contains(group.Name, "beta") {
			continue
		}
		for resource := range group.Type.Out(0).Methods() {
			get, ok := resource.Type.Out(0).MethodByName("Get")
			if !ok || resource.Name == "RESTClient" {
				continue
			}
			kinds, _, _ := scheme.Scheme.ObjectKinds(reflect.New(get.Type.Out(0).Elem()).Interface().(runtime.Object))
			for _, k := range kinds {
				clusterScoped[k.GroupKind().String()] = resource.Type.NumIn() == 0
				versions = append(versions, k.GroupVersion().String()+"/"+k.Kind)
			}
		}
	}
	return clusterScoped, versions
}

// IsNamespaced implements kube.ResourceInfoProvider.
func (r *run) IsNamespaced(gk schema.GroupKind) (bool, error) {
	return !builtinClusterScoped[gk.String()] && !r.clusterScoped[gk.String()], nil
}

func text(o *unstructured.Unstructured, fields ...string) string {
	if o == nil {
		return ""
	}
	value, _, _ := unstructured.NestedString(o.Object, fields...)
	return value
}

// learn records the objects that Argo CD would read from the cluster.
func (r *run) learn(objects []*unstructured.Unstructured) {
	for _, o := range objects {
		switch kind, name := o.GetKind(), o.GetName(); {
		case kind == "CustomResourceDefinition":
			r.clusterScoped[text(o, "spec", "names", "kind")+"."+text(o, "spec", "group")] = text(o, "spec", "scope") == "Cluster"
		case kind == "ConfigMap" && (name == "argocd-cm" || name == "argocd-cmd-params-cm"),
			kind == "Secret" && o.GetLabels()[common.LabelKeySecretType] == "cluster":
			r.known[name] = o
		}
	}
}

func (r *run) setting(key string) string {
	return cmp.Or(text(r.known["argocd-cm"], "data", key), text(r.known["argocd-cmd-params-cm"], "data", key))
}

func (r *run) namespace() string {
	return cmp.Or(text(r.known["argocd-cm"], "metadata", "namespace"), "argocd")
}

func (r *run) clusters() (all []corev1.Secret) {
	for _, o := range r.known {
		s := corev1.Secret{Data: map[string][]byte{}}
		if o.GetKind() == "Secret" && convert(o, &s) == nil {
			for key, value := range s.StringData {
				s.Data[key] = []byte(value)
			}
			all = append(all, s)
		}
	}
	return all
}

// here reports whether the destination is the cluster that Argo CD runs on.
func (r *run) here(d v1alpha1.ApplicationDestination) bool {
	for _, s := range r.clusters() {
		if d.Name != "" && d.Name == string(s.Data["name"]) {
			d.Server = string(s.Data["server"])
		}
	}
	return d.Name == v1alpha1.KubernetesInClusterName || strings.TrimRight(d.Server, "/") == v1alpha1.KubernetesInternalAPIServerAddr
}

// apiServer answers the two requests of the generators.
type apiServer struct {
	client.Client
	secrets []corev1.Secret
}

// Get returns an empty AppProject.
func (apiServer) Get(context.Context, client.ObjectKey, client.Object, ...client.GetOption) error {
	return nil
}

// List returns cluster Secrets.
func (a apiServer) List(_ context.Context, into client.ObjectList, options ...client.ListOption) error {
	list, o := into.(*corev1.SecretList), (&client.ListOptions{}).ApplyOptions(options)
	for _, s := range a.secrets {
		if s.Namespace == o.Namespace && o.LabelSelector.Matches(labels.Set(s.Labels)) {
			list.Items = append(list.Items, *s.DeepCopy())
		}
	}
	return nil
}
