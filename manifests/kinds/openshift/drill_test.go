package openshift_test

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/drill"
)

// No object of the drill may contain the word "production".
func TestDrillSendsNothingToProduction(t *testing.T) {
	const (
		platform, user = "openshift-monitoring/", "openshift-user-workload-monitoring/"
		write          = "remoteWrite: [{url: production}]"
		alert          = "additionalAlertmanagerConfigs: [{staticConfigs: [production]}]"
		extract        = "dataFrom: [{extract: {key: production}}]"
	)
	config := func(id, text string) string { return doc("v1", "ConfigMap", id, "data: {config.yaml: '"+text+"'}") }
	for text, stays := range map[string]string{
		config(platform+"cluster-monitoring-config", "{enableUserWorkload: true, prometheusK8s: {retention: 7d, "+write+", "+alert+"}}"): "retention: 7d",
		config(user+"user-workload-monitoring-config", "{prometheus: {"+strings.ToLower(write)+"}, thanosRuler: {"+alert+"}}"):           "thanosRuler",
		config(platform+"cluster-monitoring-config", "{production"):                                                                      "",
		config("default/cluster-monitoring-config", "{a: {remoteWrite: []}}"):                                                            "remoteWrite",

		doc("imageregistry.operator.openshift.io/v1", "Config", "cluster", "spec: {replicas: 2, storage: {s3: {bucket: production}}}"): "replicas",
		doc("imageregistry.operator.openshift.io/v1", "Config", "cluster", "spec: {storage: {pvc: {claim: images}}}"):                  "images",
		doc("config.openshift.io/v1", "ClusterVersion", "version", "spec: {channel: stable, clusterID: production}"):                   "stable",
		doc("config.openshift.io/v1", "DNS", "cluster", "spec: {publicZone: {id: production}}"):                                        "",
		doc("machineconfiguration.openshift.io/v1", "MachineOSConfig", "worker", "spec: {renderedImagePushSpec: production}"):          "",

		doc("v1", "Secret", platform+"alertmanager-main", "stringData: {alertmanager.yaml: production}"):                           "alertmanager-main",
		doc("external-secrets.io/v1", "ExternalSecret", platform+"a", "spec: {target: {name: alertmanager-main}, "+extract+"}"):    "",
		doc("external-secrets.io/v1", "ExternalSecret", user+"alertmanager-user-workload", "spec: {"+extract+"}"):                  "",
		doc("config.openshift.io/v1alpha1", "ClusterMonitoring", "cluster", "spec: {prometheusConfig: {"+write+", "+alert+"}}"):    "prometheusConfig",
		doc("monitoring.rhobs/v1alpha1", "MonitoringStack", "a/a", "spec: {prometheusConfig: {"+write+"}}"):                        "prometheusConfig",
		doc("observability.openshift.io/v1", "ClusterLogForwarder", "a/production", "spec: {}"):                                    "",
		doc("oadp.openshift.io/v1alpha1", "DataProtectionApplication", "a/production", "spec: {}"):                                 "",
		doc("loki.grafana.com/v1", "LokiStack", "a/production", "spec: {}"):                                                        "",
		doc("metal3.io/v1alpha1", "BareMetalHost", "a/production", "spec: {}"):                                                     "",
		doc("cluster.open-cluster-management.io/v1", "ManagedCluster", "production", "spec: {}"):                                   "",
		doc("operator.open-cluster-management.io/v1", "Klusterlet", "klusterlet", "spec: {clusterName: production}"):               "",
		doc("hypershift.openshift.io/v1beta1", "NodePool", "a/production", "spec: {}"):                                             "",
		doc("cluster.open-cluster-management.io/v1beta1", "BackupSchedule", "a/production", "spec: {veleroSchedule: '0 * * * *'}"): "",
	} {
		r, err := drill.Apply(parse(t, text), nil, drill.Options{})
		if err != nil {
			t.Fatal(err)
		}
		var got []byte
		for _, o := range r.Objects {
			raw, _ := json.Marshal(o.Object) // it was JSON before
			got = append(got, raw...)
		}
		if strings.Contains(string(got), "production") || !strings.Contains(string(got), stays) {
			t.Errorf("%s became %s", text, got)
		}
	}
}

func TestDrillRefusesAlertmanagerAsBootstrapSecret(t *testing.T) {
	secrets := map[manifests.ID][]string{{Kind: "Secret", Namespace: "openshift-monitoring", Name: "alertmanager-main"}: nil}
	if _, err := drill.Apply(parse(t, route), nil, drill.Options{BootstrapSecrets: secrets}); err == nil || !strings.Contains(err.Error(), "on-call") {
		t.Errorf("got %v, want a refusal", err)
	}
}
