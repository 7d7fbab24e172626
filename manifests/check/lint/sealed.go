package lint

import (
	"errors"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/expiry"
	"github.com/refloat-dev/refloat/manifests/check/images"
	"github.com/refloat-dev/refloat/manifests/check/sealedsecrets"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/render"
)

var sealedSecretKind = schema.GroupKind{Group: "bitnami.com", Kind: "SealedSecret"}

// sealedAttempts limits the RSA operations of one run. Each takes a few milliseconds.
const sealedAttempts = 3000

// sealingKey reports whether an object is a Secret with a key of Sealed Secrets, by its label or name.
func sealingKey(c *checker, it *item) bool {
	_, labeled := it.Labels[sealedsecrets.KeyLabel]
	return it.Is(index.Secret) && (labeled || strings.HasPrefix(it.ID.Name, sealedSecretsName) || keyPrefix(c, it.ID))
}

// keyPrefix reports whether a controller of Sealed Secrets is told to load the Secret by its name.
func keyPrefix(c *checker, id manifests.ID) bool {
	names := func(x container) bool { return kinds.Flag{Name: "--key-prefix"}.In(x.raw) == id.Name }
	return slices.ContainsFunc(c.inNamespace[id.Namespace], func(w *workload) bool { return slices.ContainsFunc(containers(w), names) })
}

// sealingKeys are the keys that a new cluster gets.
type sealingKeys struct {
	ring sealedsecrets.Ring
	// secrets has the Secret of each key in the ring, by name.
	secrets map[string]*item
	// invalid are Secrets that should have a key and do not.
	invalid []*item
	// hidden is true if there are keys that lint cannot read.
	hidden bool
}

func (k *sealingKeys) add(it *item, key string) {
	switch name := it.ID.String(); {
	case k.secrets[name] != nil:
	case unknownValue(key):
		k.hidden = true
	case k.ring.Add(name, []byte(key)):
		k.secrets[name] = it
	default:
		k.hidden, k.invalid = true, append(k.invalid, it)
	}
}

// unknownValue reports whether a value is still encrypted with SOPS, or has a variable.
func unknownValue(value string) bool {
	return text.ContainsAny(value, render.Ciphertext, "${")
}

func findSealingKeys(c *checker) *sealingKeys {
	k := &sealingKeys{ring: sealedsecrets.Ring{Attempts: sealedAttempts}, secrets: map[string]*item{}}
	seen := map[manifests.ID]bool{}
	for _, s := range c.in.Given {
		it := givenItem(s)
		if seen[it.ID] = len(s.Data) > 0; seen[it.ID] && sealingKey(c, it) {
			k.add(it, string(s.Data["tls.key"]))
		}
	}
	for id := range c.bootstrapSecrets {
		k.hidden = k.hidden || !seen[id] && sealingKey(c, &item{ID: id})
	}
	for _, it := range c.OfKind(index.Secret) {
		_, labeled := it.Labels[sealedsecrets.KeyLabel]
		if key := secretValue(it, "tls.key"); labeled || key != "" && sealingKey(c, it) {
			k.add(it, key)
		}
	}
	for _, it := range c.Items {
		if labels := it.Facts().SecretLabels; labels != "" && it.Text(labels+"."+sealedsecrets.KeyLabel) != "" {
			k.hidden = true
		}
	}
	return k
}

// secretValue returns a value of a Secret. An unknown value is returned as it is.
func secretValue(it *item, key string) string {
	if plain := nested.String(it.Raw, "stringData", key); plain != "" {
		return plain
	}
	encoded := nested.String(it.Raw, "data", key)
	if unknownValue(encoded) {
		return encoded
	}
	return expiry.Decoded(encoded)
}

// sealedSecrets reports SealedSecrets that the keys in the repository and in the bootstrap Secrets do
// not open. A new controller creates a new key, which cannot decrypt them.
func sealedSecrets(c *checker) {
	sealed := c.OfKind(sealedSecretKind)
	if len(sealed) == 0 {
		return
	}
	keys := findSealingKeys(c)
	c.reportAll(keys.invalid, finding{rule: "sealed-secrets-key", severity: Warning, subject: "invalid",
		message: "{} has no RSA private key of at most 8192 bits in tls.key", fix: "Copy the Secret from the running cluster again."})
	switch {
	case len(keys.secrets) > 0:
		unseal(c, sealed, keys)
	case !keys.hidden:
		c.reportAll(sealed, finding{rule: "sealed-secrets-key", subject: sealedSecretsName,
			message: "the key of {} is not among the bootstrap Secrets"})
	}
}

// unseal tries the keys on each SealedSecret.
func unseal(c *checker, sealed []*item, keys *sealingKeys) {
	var needed, spare, untried []*item
	used := map[string]bool{}
	c.unsealed = map[*item]map[string][]byte{}
	for _, it := range sealed {
		switch err := openSealed(c, it, keys, used); {
		case err == nil:
		case errors.Is(err, sealedsecrets.ErrLimit):
			untried = append(untried, it)
		case images.Dispensable(it.Object) != "" || it.NeverWritten():
			spare = append(spare, it)
		default:
			needed = append(needed, it)
		}
	}
	c.reportAll(needed, unopened(c, needed, keys, Error))
	c.reportAll(spare, unopened(c, spare, keys, Warning))
	c.reportAll(untried, finding{rule: "sealed-secrets-key", severity: Warning, subject: "not tried",
		message: "the sealing keys were not tried on {}, because there are too many keys and values",
		fix:     "Run kubeseal --re-encrypt on the SealedSecrets, and remove the old keys from the backup."})
	for _, name := range slices.Sorted(maps.Keys(used)) {
		loaded(c, keys.secrets[name])
	}
}

// openSealed decrypts the values of a SealedSecret and notes the keys that it used. Like the controller, it
// fails if one value does.
func openSealed(c *checker, it *item, keys *sealingKeys, used map[string]bool) error {
	scope := sealedsecrets.Scope(it.ID.Namespace, it.ID.Name, it.Annotations)
	if it.ID.Namespace == "" && it.Annotations[sealedsecrets.ClusterWide] != "true" {
		return nil // see the rule namespace-required
	}
	values, data := nested.StringMap(it.Spec, "encryptedData"), map[string][]byte{}
	for name, value := range sortedmap.All(values) {
		if unknownValue(value) {
			continue
		}
		content, key, err := keys.ring.Open([]byte(expiry.Decoded(value)), scope)
		if err != nil {
			return err
		}
		data[name], used[key] = content, true
	}
	c.unsealed[it] = data
	return nil
}

func unopened(c *checker, items []*item, keys *sealingKeys, severity Severity) finding {
	var names []string
	for _, it := range items {
		if !ignores(it, "sealed-secrets-key") {
			names = append(names, it.ID.Namespace+"/"+it.ID.Name)
		}
	}
	f := finding{rule: "sealed-secrets-key", severity: severity, subject: "unopened",
		message: "the backup has " + text.Count(len(keys.secrets), "sealing key") + " and cannot open {}",
		why:     "The controller adds a key every 30 days, and the running cluster has all of them. A new one has only the backup.",
		fix: "Add every Secret with the label " + sealedsecrets.KeyLabel +
			" to spec.bootstrapSecrets of a RecoveryPlan or to --bootstrap-file. " +
			"If the name or namespace of a SealedSecret changed, seal it again."}
	if len(names) > 1 {
		f.message += " (" + some(names) + ")"
	}
	if keys.hidden || len(c.in.OpaqueSecrets) > 0 {
		f.caveat = "the key may be in a Secret that lint cannot read"
	}
	return f
}

// loaded reports a key that is needed, but that the controller does not look for.
func loaded(c *checker, key *item) {
	var namespaces []string
	for _, w := range c.workloads {
		if runs(w, &kinds.Controller{Images: []string{"*sealed-secrets-controller*"}}) {
			namespaces = append(namespaces, w.ID.Namespace)
		}
	}
	f := finding{rule: "sealed-secrets-key", severity: Warning, subject: "not loaded"}
	switch {
	case len(namespaces) > 0 && !contains(namespaces, key.ID.Namespace):
		f.message, f.fix = "the sealing key in {} is not in the namespace of the controller", "Move it to namespace "+namespaces[0]+"."
	case key.Labels[sealedsecrets.KeyLabel] != sealedsecrets.Active && key.ID.Name != sealedsecrets.DefaultKeyName && !keyPrefix(c, key.ID):
		f.message = "the controller does not load the sealing key in {}"
		f.fix = "Add the label " + sealedsecrets.KeyLabel + "=" + sealedsecrets.Active + " to the Secret."
	default:
		return
	}
	c.report(key, f)
}
