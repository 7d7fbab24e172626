package drill

import (
	"maps"
	"slices"
	"strings"

	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/internal/nested"
)

// monitoringConfigs has the name of the ConfigMap with the settings of OpenShift's monitoring, by namespace.
// A drill does not restrict the connections of these namespaces, so it must change the settings.
var monitoringConfigs = map[string]string{
	"openshift-monitoring":               "cluster-monitoring-config",
	"openshift-user-workload-monitoring": "user-workload-monitoring-config",
}

// outlets are the settings of a monitoring component that send data to other systems.
var outlets = []struct{ field, rule, why string }{
	{"remoteWrite", "Metrics", "metrics of the drill could be mistaken for those of the real cluster"},
	{"additionalAlertmanagerConfigs", "Alerts", "alerts of the drill would reach the on-call team"},
}

// monitoringConfig removes the outlets of all components and keeps the other settings, such as storage.
func monitoringConfig(d *draft, i int) {
	if id := d.objects[i].ID(); monitoringConfigs[id.Namespace] != id.Name {
		return
	}
	const key = "config.yaml"
	const unreadable = "Refloat cannot read its " + key + ", which could send metrics and alerts"
	var config map[string]any
	if yaml.Unmarshal([]byte(nested.String(d.objects[i].Object, "data", key)), &config) != nil {
		d.omit(i, "Metrics", unreadable)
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
				d.record(i, o.rule, "loses "+component+"."+o.field, o.why)
			}
		}
	}
	if !changed {
		return
	}
	text, err := yaml.Marshal(config)
	if err != nil {
		d.omit(i, "Metrics", unreadable)
		return
	}
	d.set(i, string(text), "data", key)
}
