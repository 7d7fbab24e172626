package helm

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"helm.sh/helm/v4/pkg/chart/common"
	commonutil "helm.sh/helm/v4/pkg/chart/common/util"
	helmchart "helm.sh/helm/v4/pkg/chart/v2"
)

// valuesOfHelm3 replaces the values that templates see. Helm 4 drops the nulls in a chart's own
// values. Helm 3 keeps them, and passes them on to subcharts, where they remove defaults.
func valuesOfHelm3(c *helmchart.Chart, given map[string]any, seen common.Values) {
	// It fails if all values of a subchart are null, which both versions treat alike.
	if merged, err := commonutil.MergeValues(c, given); err == nil {
		removeDefaults(merged, given, c.Values, c.Dependencies())
		seen["Values"] = merged
	}
}

// removeDefaults removes the keys that have a default and are given as null.
func removeDefaults(merged, given, defaults map[string]any, subcharts []*helmchart.Chart) {
	for key := range merged {
		value, isGiven := given[key]
		fallback, hasDefault := defaults[key]
		switch i := slices.IndexFunc(subcharts, func(c *helmchart.Chart) bool { return c.Name() == key }); {
		case i >= 0:
			removeDefaults(table(merged[key]), MergeValues(table(fallback), table(value)), subcharts[i].Values, subcharts[i].Dependencies())
		case isGiven && hasDefault && value == nil:
			delete(merged, key)
		case isGiven && hasDefault:
			removeDefaults(table(merged[key]), table(value), table(fallback), nil)
		}
	}
}

// table returns nil if the value is not a mapping.
func table(value any) map[string]any {
	if values, ok := value.(common.Values); ok {
		return values
	}
	m, _ := value.(map[string]any)
	return m
}

// idleNulls warns about nulls that have no effect in the values of a chart in the repository.
func (j *job) idleNulls(own map[string]any, seen common.Values) []string {
	keys := setAlthoughNull(own, j.Values, table(seen["Values"]), "")
	if len(keys) == 0 || j.Helm3 || j.Chart.Dir == "" {
		return nil
	}
	slices.Sort(keys)
	return []string{fmt.Sprintf("%s: null has no effect on %s with Helm 4; "+
		"to remove a default of a subchart, set null in the values of the release",
		path.Join(j.Chart.Dir, "values.yaml"), printable(strings.Join(keys, ", ")))}
}

func setAlthoughNull(own, given, seen map[string]any, prefix string) (keys []string) {
	for key, value := range own {
		if value == nil && given[key] == nil && seen[key] != nil && key != common.GlobalKey {
			keys = append(keys, prefix+key)
		}
		keys = append(keys, setAlthoughNull(table(value), table(given[key]), table(seen[key]), prefix+key+".")...)
	}
	return keys
}
