// Package products knows what controllers create from rendered objects when the cluster runs:
// Secrets, ConfigMaps and CRDs that are not in the repository.
package products

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/validate/content"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/manifests"
)

// Index finds the rendered object that a product comes from.
type Index struct {
	// makers has the maker of each product. A product without a namespace can be in any.
	makers map[manifests.ID]manifests.ID
	// derivers are objects whose operator creates Secrets with similar names, by namespace.
	derivers   map[string][]manifests.ID
	installers []installer
}

// Of returns the products of the objects, and of the units that are left to Flux.
func Of(objects []manifests.Object, units []manifests.Unit) *Index {
	x := &Index{makers: map[manifests.ID]manifests.ID{}, derivers: map[string][]manifests.ID{}}
	for _, u := range units {
		x.addOutline(u)
	}
	for _, o := range objects {
		if o.Unstructured == nil {
			continue
		}
		id := o.ID()
		for _, made := range madeBy(id, o.Unstructured) {
			if first, taken := x.makers[made]; made.Name != "" && (!taken || id.Compare(first) < 0) {
				x.makers[made] = id
			}
		}
		if slices.Contains(derivers, id.Group) {
			x.derivers[id.Namespace] = append(x.derivers[id.Namespace], id)
		}
		x.addInstaller(id, o.Unstructured)
	}
	slices.SortStableFunc(x.installers, func(a, b installer) int { return a.id.Compare(b.id) })
	return x
}

// Maker returns the object that names a Secret or ConfigMap as its product.
func (x *Index) Maker(id manifests.ID) (manifests.ID, bool) {
	maker := cmp.Or(x.makers[id], x.makers[manifests.ID{Kind: id.Kind, Name: id.Name}])
	return maker, maker.Name != ""
}

// LikelyMaker is like Maker, but includes operators that derive names: pg-app and app.pg.credentials
// from the database pg.
func (x *Index) LikelyMaker(id manifests.ID) (manifests.ID, bool) {
	maker, named := x.Maker(id)
	for _, by := range x.derivers[id.Namespace] {
		derived := strings.HasPrefix(id.Name+"-", by.Name+"-") || strings.Contains("."+id.Name, "."+by.Name+".")
		if derived && !named && id.Kind == "Secret" && by.Compare(maker) > 0 {
			maker = by
		}
	}
	return maker, maker.Name != ""
}

// secretNames has the fields of spec with the name of the Secret, by kind. The default is the name of
// the object.
var secretNames = map[string][]string{
	"SealedSecret.bitnami.com":                  {"template.metadata.name"},
	"ExternalSecret.external-secrets.io":        {"target.name"},
	"ClusterExternalSecret.external-secrets.io": {"externalSecretSpec.target.name", "externalSecretName"},
	"Certificate.cert-manager.io":               {"secretName"},
	"VaultStaticSecret.secrets.hashicorp.com":   {"destination.name"},
	"VaultDynamicSecret.secrets.hashicorp.com":  {"destination.name"},
	"VaultPKISecret.secrets.hashicorp.com":      {"destination.name"},
	"InfisicalSecret.secrets.infisical.com":     {"managedSecretReference.secretName"},
	"DopplerSecret.secrets.doppler.com":         {"managedSecret.name"},
	"AzureKeyVaultSecret.spv.no":                {"output.secret.name"},
	"SopsSecret.isindir.github.com":             {"secretTemplates.name"},
	"OnePasswordItem.onepassword.com":           nil,
	"KafkaUser.kafka.strimzi.io":                nil,
	"Password.secretgen.k14s.io":                nil,
	"Certificate.secretgen.k14s.io":             nil,
	"RSAKey.secretgen.k14s.io":                  nil,
	"SSHKey.secretgen.k14s.io":                  nil,
	"SecretImport.secretgen.carvel.dev":         nil,
}

// secretSuffixes has what operators append to the name of an object for its Secrets.
var secretSuffixes = map[string][]string{
	"Cluster.postgresql.cnpg.io":                 {"-app", "-superuser", "-ca"},
	"RabbitmqCluster.rabbitmq.com":               {"-default-user"},
	"Elasticsearch.elasticsearch.k8s.elastic.co": {"-es-elastic-user"},
}

// derivers contains API groups whose operators create Secrets with names derived from their
// objects.
var derivers = []string{
	"postgresql.cnpg.io", "acid.zalan.do", "rabbitmq.com", "elasticsearch.k8s.elastic.co", "kibana.k8s.elastic.co",
	"kafka.strimzi.io", "pgv2.percona.com", "pxc.percona.com", "psmdb.percona.com", "mongodbcommunity.mongodb.com",
	"minio.min.io", "mysql.oracle.com", "k8s.mariadb.com", "databases.spotahome.com", "postgres-operator.crunchydata.com",
	"mysql.presslabs.org", "opensearch.opster.io", "k8ssandra.io", "cassandra.datastax.com", "dragonflydb.io", "monitoring.coreos.com",
	"k8s.keycloak.org", "grafana.integreatly.org", "kubedb.com", "clickhouse.altinity.com", "apps.emqx.io", "temporal.io",
}

// copiedTo returns the namespaces to which annotations copy a Secret or ConfigMap. "" stands for any,
// also if a selector or a regular expression limits them.
func copiedTo(annotations map[string]string) (namespaces []string) {
	const reflector, replicator = "reflector.v1.k8s.emberstack.com/reflection-", "replicator.v1.mittwald.de/"
	add := func(list string) {
		for name := range strings.SplitSeq(list, ",") {
			if name = strings.TrimSpace(name); len(content.IsDNS1123Label(name)) > 0 {
				name = ""
			}
			namespaces = append(namespaces, name)
		}
	}
	if strings.EqualFold(annotations[reflector+"allowed"], "true") && strings.EqualFold(annotations[reflector+"auto-enabled"], "true") {
		add(cmp.Or(annotations[reflector+"auto-namespaces"], annotations[reflector+"allowed-namespaces"]))
	}
	if list := annotations[replicator+"replicate-to"]; list != "" {
		add(list)
	}
	for _, selector := range []string{replicator + "replicate-to-matching", "kubed.appscode.com/sync", "config.syncer.appscode.com/sync"} {
		if _, set := annotations[selector]; set {
			add("")
		}
	}
	return namespaces
}

func madeBy(id manifests.ID, u *unstructured.Unstructured) (made []manifests.ID) {
	add := func(kind, namespace string, names ...string) {
		for _, name := range names {
			made = append(made, manifests.ID{Kind: kind, Namespace: namespace, Name: name})
		}
	}
	spec, kind := u.Object["spec"], id.GroupKind().String()
	if id.Kind == "ClusterExternalSecret" || id.Kind == "Bundle" {
		id.Namespace = "" // kustomize sets one on kinds that it does not know
	}
	if fields, known := secretNames[kind]; known {
		names := []string{id.Name}
		if at := slices.IndexFunc(fields, func(field string) bool { return text(spec, field) != "" }); at >= 0 {
			names = texts(spec, fields[at])
		}
		add("Secret", id.Namespace, names...)
	}
	for _, suffix := range secretSuffixes[kind] {
		add("Secret", id.Namespace, id.Name+suffix)
	}
	switch kind {
	case "Bundle.trust.cert-manager.io", "ObjectBucketClaim.objectbucket.io":
		add("Secret", id.Namespace, id.Name)
		add("ConfigMap", id.Namespace, id.Name)
	case "Secret", "ConfigMap":
		for _, namespace := range copiedTo(u.GetAnnotations()) {
			add(kind, namespace, id.Name)
		}
	}
	// Crossplane and Terraform write the outputs of the resources that they create.
	for _, field := range []string{"writeConnectionSecretToRef", "publishConnectionDetailsTo", "writeOutputsToSecret"} {
		add("Secret", cmp.Or(text(spec, field+".namespace"), id.Namespace), texts(spec, field+".name")...)
	}
	return made
}

// texts returns the strings at a path with dots, from all entries of the lists on the way.
func texts(in any, path string) (all []string) {
	switch v := in.(type) {
	case map[string]any:
		field, rest, _ := strings.Cut(path, ".")
		return texts(v[field], rest)
	case []any:
		for _, each := range v {
			all = append(all, texts(each, path)...)
		}
	case string:
		if path == "" {
			return []string{v}
		}
	}
	return all
}

func text(in any, path string) string { return cmp.Or(texts(in, path)...) }
