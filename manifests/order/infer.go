package order

import (
	"cmp"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

// infer adds the soft edges that follow from the fields of the objects.
func (b *builder) infer() {
	workloads := b.findWorkloads()
	for _, w := range workloads {
		b.podReferences(w)
	}
	b.nodePools(workloads)
	b.startChecks(workloads)
	b.findDeadlocks(workloads)
	b.described()
	b.accounts()
	b.permissions(workloads)
	b.constraints(workloads)
	b.operators()
	b.storage()
	b.restores(workloads)
	b.ingresses()
	x := newLabelIndex(b.set, workloads)
	b.governance(x)
	b.admissionPolicies(workloads)
	if !b.simulated {
		b.backends(x)
		b.conversions(x)
		b.interceptions(workloads)
	}
}

// described makes objects wait for those that the file of a product names.
func (b *builder) described() {
	for i, it := range b.items {
		for _, after := range kinds.Of(it.id.GroupKind()).After {
			for _, id := range after.IDs(it.Unstructured.Object, it.id.Namespace) {
				b.prefer(i, b.at(id, true), Ready, reference, after.How)
			}
		}
	}
}

// accounts makes ServiceAccounts wait for their image pull Secrets.
func (b *builder) accounts() {
	for _, i := range b.byKind[serviceAccountKind] {
		it := b.items[i]
		for _, s := range nested.Maps(it.Unstructured.Object, "imagePullSecrets") {
			b.prefer(i, b.find(secretKind, it.id.Namespace, nested.String(s, "name")), Applied, reference, "image pull Secret")
		}
	}
}

func (b *builder) storage() {
	for _, i := range b.byKind[claimKind] {
		spec := nested.Map(b.items[i].Unstructured.Object, "spec")
		if class, _ := builtin.ClaimClass(b.items[i].Unstructured.Object); class != "" {
			b.prefer(i, b.find(storageClassKind, "", class), Applied, reference, "StorageClass")
		}
		for _, from := range []string{"dataSource", "dataSourceRef"} {
			kind := schema.GroupKind{Group: nested.String(spec, from, "apiGroup"), Kind: nested.String(spec, from, "kind")}
			sourceNamespace := cmp.Or(nested.String(spec, from, "namespace"), b.items[i].id.Namespace)
			b.prefer(i, b.find(kind, sourceNamespace, nested.String(spec, from, "name")), Applied, reference, "data source")
		}
		if volume := nested.String(spec, "volumeName"); volume != "" {
			b.prefer(i, b.find(volumeKind, "", volume), Applied, reference, "volume")
		}
	}
}

func (b *builder) ingresses() {
	for _, i := range b.byKind[ingressKind] {
		it := b.items[i]
		class := cmp.Or(nested.String(it.Unstructured.Object, "spec", "ingressClassName"), it.GetAnnotations()["kubernetes.io/ingress.class"])
		if class != "" {
			b.prefer(i, b.find(ingressClassKind, "", class), Applied, reference, "IngressClass")
		}
	}
}
