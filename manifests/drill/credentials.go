package drill

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/labels"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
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
		slices.ContainsFunc(secretPrefixes, func(p string) bool { return strings.HasPrefix(name, p) })
}

// isCredentialKey reports whether a key of a Secret is typical for cloud credentials.
func isCredentialKey(key string) bool {
	return isCredentialName(key) || slices.Contains(secretFiles, strings.ToLower(key))
}

// credentials describes how a workload gets cloud credentials, or returns an empty string if it
// has none. The text contains only the keys of Secrets, never values.
func (q *quarantine) credentials(w *workload) string {
	account := w.account()
	if i, ok := q.index[account]; ok {
		for _, key := range identities {
			if named(q.objects[i].Object, key) {
				return fmt.Sprintf("has a cloud identity through ServiceAccount %s (%s)", account.Name, key)
			}
		}
	}
	for _, key := range identities {
		if labels.Set(w.annotations).Has(key) || labels.Set(w.podLabels).Has(key) {
			return fmt.Sprintf("has a cloud identity through %s of its pods", key)
		}
	}
	return cmp.Or(credentialsInSpec(w), q.referencedCredentials(w))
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
			if slices.ContainsFunc(audiences, func(a string) bool { return strings.Contains(audience, a) }) {
				return fmt.Sprintf("has a cloud identity through a token for %s in volume %s", audience, nested.String(v, "name"))
			}
		}
	}
	return ""
}

// referencedCredentials finds credentials among the keys of the Secrets and ConfigMaps of the pods.
func (q *quarantine) referencedCredentials(w *workload) string {
	for _, r := range workloads.References(w.pod) {
		id := manifests.NewID(r.Kind, r.Namespace(w.id.Namespace), r.Name)
		for _, key := range q.keys(id) {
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
func (q *quarantine) keys(id manifests.ID) []string {
	keys := slices.Clone(q.o.BootstrapSecrets[id])
	if i, ok := q.index[id]; ok && id.Name != "" {
		for _, field := range []string{"data", "stringData"} {
			for key := range nested.Map(q.objects[i].Object, field) {
				keys = append(keys, key)
			}
		}
	}
	sealedID := manifests.ID{Group: "bitnami.com", Kind: "SealedSecret", Namespace: id.Namespace, Name: id.Name}
	if i, ok := q.index[sealedID]; ok && id.Kind == "Secret" {
		keys = slices.AppendSeq(keys, maps.Keys(nested.Map(q.objects[i].Object, "spec", "encryptedData")))
	}
	externalID := manifests.ID{Group: "external-secrets.io", Kind: "ExternalSecret", Namespace: id.Namespace, Name: id.Name}
	if i, ok := q.index[externalID]; ok && id.Kind == "Secret" {
		for _, d := range nested.Maps(q.objects[i].Object, "spec", "data") {
			keys = append(keys, nested.String(d, "secretKey"))
		}
	}
	slices.Sort(keys)
	return keys
}

// disarm removes credentials from the environment of a workload's containers.
func (q *quarantine) disarm(w *workload) {
	q.edit(w.at)
	pod := workloadOf(q.objects[w.at], w.at).pod
	for _, c := range workloads.Containers(pod) {
		all, _ := c["env"].([]any)
		kept := slices.DeleteFunc(slices.Clone(all), func(e any) bool {
			entry, _ := e.(map[string]any)
			return isCredentialName(nested.String(entry, "name"))
		})
		if len(kept) < len(all) {
			c["env"] = kept
		}
	}
}

// deepest limits the nesting that is searched.
const deepest = 64

// armed returns why a drill must not have a custom resource from which an operator can create pods:
// they would have credentials or real data. It returns an empty string if they have neither, or if
// the operator is stopped. An object of a kind without a drill rule must not have access to a store either.
func (q *quarantine) armed(i int, unknown bool) string {
	o := q.objects[i]
	gk := o.ID().GroupKind()
	if builtin.Lookup(gk) != nil || workloadOf(o, i) != nil {
		return ""
	}
	for _, p := range q.stoppedControllers {
		if p.Handles.Match(gk) {
			return ""
		}
	}
	if name := armedIn(o.Object); name != "" {
		return "has cloud credentials in " + name + " for its pods"
	}
	if field := storeOf(nested.Map(o.Object, "spec")); unknown && field != "" {
		return "could write to the store in " + field + " with its credentials"
	}
	for _, template := range workloads.Templates(o.Unstructured) {
		w := &workload{
			at:          i,
			id:          o.ID(),
			podLabels:   nested.StringMap(template, "metadata", "labels"),
			annotations: nested.StringMap(template, "metadata", "annotations"),
			pod:         nested.Map(template, "spec"),
		}
		if why := q.credentials(w); why != "" {
			return why
		}
		for _, v := range nested.Maps(w.pod, "volumes") {
			if kind := inPod(v); kind != "" {
				return "mounts real data in volume " + nested.String(v, "name") + " (" + kind + ")"
			}
		}
	}
	return ""
}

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

// accounts removes cloud identities from ServiceAccounts, unless a workload that the plan
// allows or the cluster needs uses them. This includes unused ServiceAccounts, because an
// operator can assign them to new pods.
func (q *quarantine) accounts() {
	needed := map[manifests.ID]bool{}
	for _, w := range q.pods {
		if w.treatment == disarmed {
			q.disarm(w)
		}
		if w.treatment == allowed || w.treatment == serves {
			needed[w.account()] = true
		}
	}
	for i, o := range q.objects {
		id := o.ID()
		if id.Kind != "ServiceAccount" || id.Group != "" || needed[id] || q.o.Keeps(id) {
			continue
		}
		for _, key := range identities {
			if q.drop(i, "metadata", "annotations", key) || q.drop(i, "metadata", "labels", key) {
				q.record(i, "CloudIdentity", "loses "+key, "no workload in the drill needs it")
			}
		}
	}
}
