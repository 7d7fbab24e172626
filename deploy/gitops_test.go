//go:build e2e

package deploy_test

import (
	"context"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
)

// onlySuspends checks that the rights of deploy/gitops cannot change what Argo CD or Flux applies.
func (u *users) onlySuspends() {
	definition, application := &unstructured.Unstructured{}, &unstructured.Unstructured{}
	u.must(yaml.Unmarshal([]byte(`{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: applications.argoproj.io},
  spec: {group: argoproj.io, scope: Namespaced, names: {kind: Application, plural: applications},
    versions: [{name: v1alpha1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}`), definition))
	u.must(yaml.Unmarshal([]byte(`{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: a, namespace: default}, spec: {source: {path: a}}}`), application))
	u.must(testenv.Apply(u.t.Context(), u.config, append(built(u.t, "gitops"), definition)))
	u.refused("the Application", "", func(ctx context.Context) error { return u.as("").Create(ctx, application) })
	const refused = "may only suspend and resume"
	for _, test := range [][2]string{
		{`{"spec":{"source":{"path":"b"}}}`, refused}, {`{"spec":{"source":null}}`, refused}, {`{"operation":{"sync":{}}}`, refused},
		{`{"metadata":{"finalizers":["example.com/a"]}}`, refused}, {`{"metadata":{"annotations":{"a":"b"}}}`, refused},
		{`{"spec":{"suspend":true},"metadata":{"annotations":{"argocd.argoproj.io/skip-reconcile":"true"}}}`, ""},
	} {
		u.refused(test[0], test[1], func(ctx context.Context) error {
			return u.as("system:serviceaccount:refloat-system:refloat-destroyer").Patch(ctx, application.DeepCopy(), client.RawPatch(types.MergePatchType, []byte(test[0])), client.DryRunAll)
		})
	}
}
