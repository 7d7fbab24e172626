package engine

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/manifests/check/sealedsecrets"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// secretType is the label by which Argo CD finds its Secrets. clusterSecret is its value for
// clusters.
const (
	secretType    = "argocd.argoproj.io/secret-type"
	clusterSecret = "cluster"
)

// recognized are the labels and annotations by which Argo CD, Sealed Secrets and Flux find their
// Secrets on the new cluster. Others are not copied. Some name the tool on the management cluster
// that owns the Secret, and the same tool on the new cluster might delete the copy. The
// last-applied annotation of kubectl contains the whole Secret in clear text.
var recognized = []string{
	secretType,
	"argocd.argoproj.io/auto-label-cluster-info",
	"argocd.argoproj.io/skip-reconcile",
	"managed-by", // Argo CD: whether the Secret was created through its UI or API
	"reconcile.fluxcd.io/watch",
	sealedsecrets.KeyLabel,
	keys.AnnotationExpires, keys.AnnotationLintIgnore, // for lint, which reads the Secret as it will exist
}

// ofTools are the domains of keys that tools write. Cluster Secrets of Argo CD are an exception to
// the list above: ApplicationSets select clusters by any label and use annotations in templates, so
// the user's keys are copied too. Without them Argo CD would create other Applications than those
// that were just applied. The files of products have more domains.
var ofTools = []string{"argoproj.io", "fluxcd.io", "helm.sh", "k8s.io", "kubernetes.io", "refloat.dev", "x-k8s.io"}

// Expandable returns the Secret as it will exist on the cluster, for HelmReleases and similar
// definitions that take values or keys from it.
func (s BootstrapSecret) Expandable() gitops.BootstrapSecret {
	return gitops.BootstrapSecret{
		Kind: "Secret", Namespace: s.Namespace, Name: s.Secret.Name, Data: s.Secret.Data,
		Labels: bootstrapSecretLabels(s.Secret), Annotations: bootstrapSecretAnnotations(s.Secret),
	}
}

// bootstrapSecretLabels returns the labels to copy, with the label that marks bootstrap Secrets.
func bootstrapSecretLabels(source *corev1.Secret) map[string]string {
	labels := kept(source, source.Labels)
	labels[keys.LabelBootstrapSecret] = "true"
	return labels
}

func bootstrapSecretAnnotations(source *corev1.Secret) map[string]string {
	return kept(source, source.Annotations)
}

func kept(source *corev1.Secret, from map[string]string) map[string]string {
	out := map[string]string{}
	for key, value := range from {
		if slices.Contains(recognized, key) || source.Labels[secretType] == clusterSecret && !byTool(key) {
			out[key] = value
		}
	}
	return out
}

// byTool reports whether a key is in the domain of a tool.
func byTool(key string) bool {
	domain, _, ok := strings.Cut(key, "/")
	tools := append(kinds.Collect(func(p *kinds.Product) []string { return p.Domains }), ofTools...)
	return ok && slices.ContainsFunc(tools, func(tool string) bool { return domain == tool || strings.HasSuffix(domain, "."+tool) })
}
