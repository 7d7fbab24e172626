// Command greeter is a small operator. It creates the CRD for Greeters when it starts, and a
// Deployment for each Greeter. With the argument "greet", it is the program of these Deployments.
package main

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/yaml"
)

const (
	manager = client.FieldOwner("greeter")

	definition = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: greeters.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Greeter, plural: greeters}
  versions:
    - name: v1
      served: true
      storage: true
      subresources: {status: {}}
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}`

	deployment = `
apiVersion: apps/v1
kind: Deployment
metadata:
  name: %[1]q
  namespace: %[2]q
  ownerReferences: [{apiVersion: example.com/v1, kind: Greeter, name: %[1]q, uid: %[3]q, controller: true}]
spec:
  selector: {matchLabels: {greeter: %[1]q}}
  template:
    metadata: {labels: {greeter: %[1]q}}
    spec:
      containers:
        - {name: greet, image: "example.com/greeter:1", args: [greet], readinessProbe: {httpGet: {port: 8080}, periodSeconds: 2}}`

	greeter = `{apiVersion: example.com/v1, kind: Greeter}`

	status = `
apiVersion: example.com/v1
kind: Greeter
metadata: {name: %q, namespace: %q}
status: {observedGeneration: %d, conditions: [{type: Ready, status: %q}]}`
)

func main() {
	if len(os.Args) > 1 && os.Args[1] == "greet" {
		klog.Exit(http.ListenAndServe(":8080", http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { fmt.Fprintln(w, "hello") })))
	}
	ctrl.SetLogger(klog.Background())
	if err := operate(ctrl.SetupSignalHandler()); err != nil {
		klog.Exit(err)
	}
}

func operate(ctx context.Context) error {
	m, err := ctrl.NewManager(ctrl.GetConfigOrDie(), ctrl.Options{})
	if err != nil {
		return err
	}
	c := m.GetClient()
	if err := c.Apply(ctx, client.ApplyConfigurationFromUnstructured(object(definition)), manager); err != nil {
		return err
	}
	// controller-runtime asks for a kind that is not served yet only every ten seconds.
	for kind := object(greeter).GroupVersionKind(); ctx.Err() == nil; time.Sleep(100 * time.Millisecond) {
		if _, err := m.GetRESTMapper().RESTMapping(kind.GroupKind(), kind.Version); err == nil {
			break
		}
	}
	err = ctrl.NewControllerManagedBy(m).For(object(greeter)).Owns(&appsv1.Deployment{}).
		Complete(reconcile.Func(func(ctx context.Context, r ctrl.Request) (ctrl.Result, error) {
			return ctrl.Result{}, client.IgnoreNotFound(deploy(ctx, c, r.NamespacedName))
		}))
	if err != nil {
		return err
	}
	return m.Start(ctx)
}

func deploy(ctx context.Context, c client.Client, key client.ObjectKey) error {
	g := object(greeter)
	if err := c.Get(ctx, key, g); err != nil {
		return err
	}
	d := object(fmt.Sprintf(deployment, key.Name, key.Namespace, g.GetUID()))
	if err := c.Apply(ctx, client.ApplyConfigurationFromUnstructured(d), manager); err != nil {
		return err
	}
	ready := "False"
	if available, _, _ := unstructured.NestedInt64(d.Object, "status", "availableReplicas"); available > 0 {
		ready = "True"
	}
	s := object(fmt.Sprintf(status, key.Name, key.Namespace, g.GetGeneration(), ready))
	return c.Status().Apply(ctx, client.ApplyConfigurationFromUnstructured(s), manager)
}

func object(text string) *unstructured.Unstructured {
	u := &unstructured.Unstructured{}
	if err := yaml.Unmarshal([]byte(text), &u.Object); err != nil {
		klog.Exit(err)
	}
	return u
}
