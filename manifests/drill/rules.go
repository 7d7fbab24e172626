package drill

import (
	"cmp"
	"encoding/base64"
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/nested"
)

// loadBalancerFields are fields of a Service that are invalid or have no effect without a load
// balancer.
var loadBalancerFields = []string{
	"loadBalancerIP", "loadBalancerClass", "allocateLoadBalancerNodePorts", "loadBalancerSourceRanges", "externalTrafficPolicy", "healthCheckNodePort",
}

// service changes the type LoadBalancer to ClusterIP. NodePorts stay, because they only open
// ports on the temporary nodes.
func service(q *quarantine, i int) {
	uncloud(q, i)
	if q.drop(i, "spec", "externalIPs") {
		q.record(i, "LoadBalancer", "loses spec.externalIPs", "these addresses belong to the real cluster")
	}
	if nested.String(q.objects[i].Object, "spec", "type") != "LoadBalancer" {
		return
	}
	q.set(i, "ClusterIP", "spec", "type")
	for _, field := range loadBalancerFields {
		q.drop(i, "spec", field)
	}
	for _, port := range nested.Maps(q.edit(i), "spec", "ports") {
		delete(port, "nodePort")
	}
	q.record(i, "LoadBalancer", "is of type ClusterIP instead of LoadBalancer", "a load balancer costs money and could take the address of the real one")
}

// gateway prevents load balancers, which Gateway controllers normally create. Istio can use an
// internal Service instead. For other controllers, the guard rejects the load balancer and the
// Gateway never gets an address.
func gateway(q *quarantine, i int) {
	uncloud(q, i)
	if q.drop(i, "spec", "addresses") {
		q.record(i, "LoadBalancer", "loses spec.addresses", "these addresses belong to the real cluster")
	}
	if q.cloudGateway(nested.String(q.objects[i].Object, "spec", "gatewayClassName")) && q.set(i, unserved, "spec", "gatewayClassName") {
		q.record(i, "LoadBalancer", "gets a class without a controller", cloudWhy)
	}
	q.annotate(i, "networking.istio.io/service-type", "ClusterIP")
	q.rules(i).HealthIgnored = true
	q.record(i, "LoadBalancer", "is not checked for health", "it gets no address without a load balancer")
}

// issuer makes a cert-manager issuer self-signed, so that Certificates become ready without an
// external CA. Issuers that use a CA key in the cluster are not changed.
func issuer(q *quarantine, i int) {
	spec := nested.Map(q.objects[i].Object, "spec")
	if has, self := spec["ca"], spec["selfSigned"]; has != nil || self != nil {
		return
	}
	kinds := slices.Sorted(maps.Keys(spec))
	q.set(i, map[string]any{"selfSigned": map[string]any{}}, "spec")
	q.record(i, "Certificates", "is self-signed", fmt.Sprintf("instead of %s: it could use up the limits of an external CA, or get certificates for real names", strings.Join(kinds, " and ")))
}

// silence is an Alertmanager configuration without notifications.
const silence = "route:\n  receiver: \"null\"\nreceivers:\n- name: \"null\"\n"

// alertmanagerFiles are the keys that contain an Alertmanager configuration.
var alertmanagerFiles = []string{"alertmanager.yaml", "alertmanager.yml", "alertmanager.yaml.gz"}

const (
	alertsWhy  = "alerts of the drill would reach the on-call team"
	metricsWhy = "metrics of the drill could be mistaken for those of the real cluster"
)

// alertmanagerFile replaces the Alertmanager configuration in a Secret or ConfigMap. The old
// configuration is not recorded, because it contains addresses and passwords.
func alertmanagerFile(q *quarantine, i int) {
	secret := q.objects[i].GetKind() == "Secret"
	for _, field := range []string{"data", "stringData", "binaryData"} {
		for _, key := range alertmanagerFiles {
			if _, there := nested.Map(q.objects[i].Object, field)[key]; !there {
				continue
			}
			q.drop(i, field, key)
			if secret {
				q.set(i, base64.StdEncoding.EncodeToString([]byte(silence)), "data", strings.TrimSuffix(key, ".gz"))
				q.drop(i, "stringData", strings.TrimSuffix(key, ".gz"))
			} else {
				q.set(i, silence, "data", strings.TrimSuffix(key, ".gz"))
			}
			q.record(i, "Alerts", "has an Alertmanager configuration that sends nothing", alertsWhy)
		}
	}
}

// secretToCome omits objects that generate an Alertmanager configuration.
func secretToCome(q *quarantine, i int) {
	o := q.objects[i].Object
	keys := slices.Collect(maps.Keys(nested.Map(o, "spec", "encryptedData")))
	keys = slices.AppendSeq(keys, maps.Keys(nested.Map(o, "spec", "target", "template", "data")))
	for _, d := range nested.Maps(o, "spec", "data") {
		keys = append(keys, nested.String(d, "secretKey"))
	}
	id := q.objects[i].ID()
	target := cmp.Or(nested.String(o, "spec", "target", "name"), id.Name)
	if alertmanagerOfOpenShift(id.Namespace, target) || slices.ContainsFunc(keys, func(key string) bool { return slices.Contains(alertmanagerFiles, key) }) {
		q.omit(i, "Alerts", alertsWhy)
	}
}

func alertmanagerConfig(q *quarantine, i int) {
	null := map[string]any{"route": map[string]any{"receiver": "null"}, "receivers": []any{map[string]any{"name": "null"}}}
	if q.set(i, null, "spec") {
		q.record(i, "Alerts", "sends nothing", alertsWhy)
	}
}

// dropField removes a field, and records that if it existed.
func (q *quarantine) dropField(i int, rule, why string, path ...string) {
	if q.drop(i, path...) {
		q.record(i, rule, "loses "+strings.Join(path, "."), why)
	}
}

func application(q *quarantine, i int) {
	q.drop(i, "operation")
	q.drop(i, "spec", "syncPolicy", "automated")
	q.annotate(i, "argocd.argoproj.io/skip-reconcile", "true")
	q.record(i, "GitOps", "does not sync", bringsBack)
	q.rules(i).HealthIgnored = true
}

func applicationSet(q *quarantine, i int) {
	q.drop(i, "spec", "template", "spec", "syncPolicy", "automated")
	q.drop(i, "spec", "templatePatch")
	q.record(i, "GitOps", "creates Applications that do not sync", bringsBack)
	q.rules(i).HealthIgnored = true
}

// postgres disables archiving, because it would write to the archive of the real database.
func postgres(q *quarantine, i int) {
	const why = "it would write to the archive of the real database"
	q.dropField(i, "Backups", why, "spec", "backup")
	for _, key := range identities {
		if q.drop(i, "spec", "serviceAccountTemplate", "metadata", "annotations", key) {
			q.record(i, "CloudIdentity", "loses "+key, why)
		}
	}
	var kept []any
	plugins, _, _ := unstructured.NestedSlice(q.objects[i].Object, "spec", "plugins")
	for _, p := range plugins {
		if plugin, _ := p.(map[string]any); plugin["isWALArchiver"] != true {
			kept = append(kept, p)
		}
	}
	if len(kept) < len(plugins) {
		q.set(i, kept, "spec", "plugins")
		q.record(i, "Backups", "loses its archiving plugin", why)
	}
}

// networkPolicy removes egress rules that allow connections outside of the cluster. A single
// policy that allows them would override the policies of the drill.
func networkPolicy(q *quarantine, i int) {
	if q.o.OpenEgress {
		return
	}
	rules, _, _ := unstructured.NestedSlice(q.objects[i].Object, "spec", "egress")
	var kept []any
	for _, r := range rules {
		if rule, _ := r.(map[string]any); inside(rule) {
			kept = append(kept, r)
		}
	}
	if len(kept) == len(rules) {
		return
	}
	// If policyTypes is missing, the API server derives it from the egress rules.
	if len(kept) == 0 {
		q.drop(i, "spec", "egress")
	} else {
		q.set(i, kept, "spec", "egress")
	}
	q.record(i, "Egress", "allows no connections outside the cluster", "it would override the drill's own policies")
}

// inside reports whether an egress rule only allows connections to pods.
func inside(rule map[string]any) bool {
	peers := nested.Maps(rule, "to")
	return len(peers) > 0 && !slices.ContainsFunc(peers, func(p map[string]any) bool { return p["ipBlock"] != nil })
}
