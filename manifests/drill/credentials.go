package drill

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
	workloads "github.com/refloat-dev/refloat/manifests/kinds/workload"
)

// identities are annotations and labels that give a ServiceAccount or pod a cloud identity.
var identities = []string{
	"eks.amazonaws.com/role-arn", "iam.gke.io/gcp-service-account", "azure.workload.identity/client-id", "azure.workload.identity/tenant-id",
	"azure.workload.identity/use", "alibabacloud.com/role-name", "pod-identity.alibabacloud.com/role-name",
	"iam.amazonaws.com/role", "aadpodidbinding",
}

// secretNames are environment variables or keys of Secrets that contain cloud credentials.
// Those of AWS and Azure are matched by prefix.
var secretNames = []string{
	"google_application_credentials", "google_credentials", "google_backend_credentials", "cloudsdk_auth_access_token",
	"arm_client_id", "arm_client_secret", "cf_api_token", "cf_api_key",
	"cloudflare_api_token", "cloudflare_api_key", "do_token", "digitalocean_token",
	"digitalocean_access_token", "hcloud_token", "hetzner_token", "linode_token",
	"vultr_api_key", "scw_secret_key", "civo_token", "exoscale_api_secret",
	"ovh_application_secret", "alicloud_secret_key", "alibaba_cloud_access_key_secret", "tencentcloud_secret_key", "oci_private_key",
	"os_password", "os_application_credential_secret", "vsphere_password", "ns1_apikey", "infoblox_wapi_password",
}

// secretPrefixes are prefixes of such names. They also match variables without credentials,
// such as a region, because a program can use the identity of its node.
var secretPrefixes = []string{"aws_", "azure_"}

// secretFiles are typical keys of Secrets that are mounted as credential files.
var secretFiles = []string{
	"credentials.json", "key.json", "gcp.json", "gcp-credentials.json", "service-account.json", "service_account.json", "azure.json",
	"cloud.conf", "clouds.yaml", "clouds.yml", "cloud", "credentials", "aws-credentials", "awscredentials", "creds",
}

// audiences are token audiences that cloud providers accept as credentials.
var audiences = []string{"sts.amazonaws.com", "api://AzureADTokenExchange", "iam.googleapis.com", "sts.aliyuncs.com"}

// isCredentialName reports whether a name is typical for cloud credentials.
func isCredentialName(name string) bool {
	name = strings.ReplaceAll(strings.ToLower(name), "-", "_")
	return slices.Contains(secretNames, name) ||
		text.HasAnyPrefix(name, secretPrefixes...)
}

// isCredentialKey reports whether a key of a Secret is typical for cloud credentials.
func isCredentialKey(key string) bool {
	return isCredentialName(key) || slices.Contains(secretFiles, strings.ToLower(key))
}

// cloudAccess follows the references of pods to cloud credentials.
type cloudAccess struct {
	*draft
	// makers has the objects from which operators create each Secret. One without a namespace can be in any.
	makers map[manifests.ID][]*index.Item
}

func newCloudAccess(d *draft) *cloudAccess {
	a := &cloudAccess{d, map[manifests.ID][]*index.Item{}}
	for _, it := range d.given.Items {
		for _, c := range it.Facts().Creates {
			for _, id := range c.IDs(it.Raw, it.ID.Namespace) {
				a.makers[id] = append(a.makers[id], it)
			}
		}
	}
	return a
}

// credentials describes how a workload gets cloud credentials, or returns an empty string if it
// has none. The text contains only the keys of Secrets, never values.
func (a *cloudAccess) credentials(w *workload) string {
	account := w.account()
	if i, ok := a.given.Position(account); ok {
		for _, key := range identities {
			if named(a.objects[i].Object, key) {
				return fmt.Sprintf("has a cloud identity through ServiceAccount %s (%s)", account.Name, key)
			}
		}
	}
	for _, key := range identities {
		if w.annotations.Has(key) || w.podLabels.Has(key) {
			return fmt.Sprintf("has a cloud identity through %s of its pods", key)
		}
	}
	return cmp.Or(credentialsInSpec(w), a.referencedCredentials(w))
}

// named reports whether an object has an annotation or label with this key.
func named(object map[string]any, key string) bool {
	_, annotated := nested.Map(object, "metadata", "annotations")[key]
	_, labeled := nested.Map(object, "metadata", "labels")[key]
	return annotated || labeled
}

// credentialsInSpec finds variables and projected tokens that give the pods access to a cloud.
func credentialsInSpec(w *workload) string {
	for _, c := range workloads.Containers(w.pod) {
		for _, e := range nested.Maps(c, "env") {
			if name := nested.String(e, "name"); isCredentialName(name) {
				return fmt.Sprintf("has cloud credentials in %s of container %s", name, nested.String(c, "name"))
			}
		}
	}
	for _, v := range nested.Maps(w.pod, "volumes") {
		for _, source := range nested.Maps(v, "projected", "sources") {
			audience := nested.String(source, "serviceAccountToken", "audience")
			if text.ContainsAny(audience, audiences...) {
				return fmt.Sprintf("has a cloud identity through a token for %s in volume %s", audience, nested.String(v, "name"))
			}
		}
	}
	return ""
}

// referencedCredentials finds credentials among the keys of the Secrets and ConfigMaps of the pods.
func (a *cloudAccess) referencedCredentials(w *workload) string {
	for _, r := range workloads.References(w.pod) {
		id := manifests.NewID(r.Kind, r.Namespace(w.id.Namespace), r.Name)
		for _, key := range a.keys(id) {
			switch {
			case r.Use == workloads.Environment && isCredentialName(r.Variable+key):
				return fmt.Sprintf("has cloud credentials in %s of %s (environment of container %s)", key, id, r.In)
			case r.Use == workloads.Mount && id.Kind == "Secret" && isCredentialKey(key):
				return fmt.Sprintf("has cloud credentials in %s of %s (volume %s)", key, id, r.In)
			}
		}
	}
	return ""
}

// keys returns the sorted keys of a Secret or ConfigMap. It includes bootstrap Secrets,
// SealedSecrets and ExternalSecrets.
func (a *cloudAccess) keys(id manifests.ID) []string {
	keys := slices.Clone(a.o.BootstrapSecrets[id])
	if i, ok := a.given.Position(id); ok && id.Name != "" {
		for _, field := range []string{"data", "stringData"} {
			for key := range nested.Map(a.objects[i].Object, field) {
				keys = append(keys, key)
			}
		}
	}
	anywhere := manifests.ID{Kind: id.Kind, Name: id.Name}
	for _, maker := range slices.Concat(a.makers[id], a.makers[anywhere]) {
		switch maker.ID.Group {
		case "bitnami.com":
			keys = slices.AppendSeq(keys, maps.Keys(nested.Map(maker.Spec, "encryptedData")))
		case "external-secrets.io":
			keys = append(keys, kinds.Path("data.secretKey").Strings(maker.Spec)...)
			keys = append(keys, kinds.Path("externalSecretSpec.data.secretKey").Strings(maker.Spec)...)
		}
	}
	slices.Sort(keys)
	return keys
}

// deepest limits the nesting that is searched.
const deepest = 64

// armedIn returns the first variable for cloud credentials in an object.
func armedIn(object map[string]any) (name string) {
	eachMap(object, "", deepest, func(_ string, fields map[string]any) {
		for _, e := range slices.Concat(nested.Maps(fields, "env"), nested.Maps(fields, "extraEnv"), nested.Maps(fields, "extraEnvs")) {
			if name == "" && isCredentialName(nested.String(e, "name")) {
				name = nested.String(e, "name")
			}
		}
	})
	return name
}
