package drill

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
)

// A drill does not restrict the connections of OpenShift's monitoring, so it must change the settings.
const platformMonitoring, userMonitoring = "openshift-monitoring", "openshift-user-workload-monitoring"

// monitoringConfigs has the name of the ConfigMap with the settings, by namespace.
var monitoringConfigs = map[string]string{platformMonitoring: "cluster-monitoring-config", userMonitoring: "user-workload-monitoring-config"}

// outlets are the settings of a monitoring component that send data to other systems.
var outlets = []struct{ field, rule, why string }{
	{"remoteWrite", "Metrics", metricsWhy},
	{"additionalAlertmanagerConfigs", "Alerts", alertsWhy},
}

func configMap(q *quarantine, i int) {
	alertmanagerFile(q, i)
	if id := q.objects[i].ID(); monitoringConfigs[id.Namespace] == id.Name {
		monitoringConfig(q, i)
	}
}

// monitoringConfig removes the outlets of all components and keeps the other settings, such as storage.
func monitoringConfig(q *quarantine, i int) {
	const key = "config.yaml"
	const unreadable = "Refloat cannot read its " + key + ", which could send metrics and alerts"
	var config map[string]any
	if yaml.Unmarshal([]byte(nested.String(q.objects[i].Object, "data", key)), &config) != nil {
		q.omit(i, "Metrics", unreadable)
		return
	}
	changed := false
	for _, component := range slices.Sorted(maps.Keys(config)) {
		settings := nested.Map(config, component)
		for _, o := range outlets {
			before := len(settings)
			maps.DeleteFunc(settings, func(field string, _ any) bool { return strings.EqualFold(field, o.field) }) // as encoding/json reads it
			if len(settings) < before {
				changed = true
				q.record(i, o.rule, "loses "+component+"."+o.field, o.why)
			}
		}
	}
	if !changed {
		return
	}
	text, err := yaml.Marshal(config)
	if err != nil {
		q.omit(i, "Metrics", unreadable)
		return
	}
	q.set(i, string(text), "data", key)
}

// alertmanagerOfOpenShift reports whether a Secret configures an Alertmanager of OpenShift.
func alertmanagerOfOpenShift(namespace, name string) bool {
	return namespace == platformMonitoring && name == "alertmanager-main" || namespace == userMonitoring && name == "alertmanager-user-workload"
}

// alertingBootstrapSecrets refuses these Secrets, because a drill cannot change bootstrap Secrets.
func (q *quarantine) alertingBootstrapSecrets() {
	for _, id := range slices.SortedFunc(maps.Keys(q.o.BootstrapSecrets), manifests.ID.Compare) {
		if id.Kind == "Secret" && alertmanagerOfOpenShift(id.Namespace, id.Name) && !q.keeps(id) {
			q.refusals = append(q.refusals, Refusal{
				Object: id, Why: "would send the alerts of the drill to the on-call team",
				Instead: fmt.Sprintf("move it from spec.bootstrapSecrets of the plan to the repository, or add %s with a reason to spec.drill.overrides", entryFor(id, Keep)),
			})
		}
	}
}
