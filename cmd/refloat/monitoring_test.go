package main

import (
	"encoding/json"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/refloat-dev/refloat/recovery/controller/runmetrics"
)

var (
	metricName = regexp.MustCompile(`\brefloat_[a-z_]+`)
	// labelNames finds the labels in matchers, in groupings and in legends.
	labelNames = regexp.MustCompile(`(\w+)(?:=~?|!=|!~)"|\b(?:by|on) \(([^)]*)\)|\{\{(\w+)\}\}`)
)

// exportedMetrics returns the labels of each metric of the controller.
func exportedMetrics(t *testing.T) map[string][]string {
	t.Helper()
	described := make(chan *prometheus.Desc)
	go func() {
		defer close(described)
		metrics.Registry.(prometheus.Collector).Describe(described)
		runmetrics.New(nil).Describe(described)
	}()
	all, parts := map[string][]string{}, regexp.MustCompile(`fqName: "(refloat_\w+)".*variableLabels: \{(.*)\}\}`)
	for d := range described {
		if m := parts.FindStringSubmatch(d.String()); m != nil {
			all[m[1]] = strings.Split(m[2], ",")
		}
	}
	all["refloat_schedule_lateness_seconds_bucket"] = append(all["refloat_schedule_lateness_seconds"], "le")
	return all
}

func TestAlertsNameExistingMetrics(t *testing.T) {
	rules, err := os.ReadFile("../../deploy/alerts/refloat.rules.yaml")
	exported, used := exportedMetrics(t), metricName.FindAllString(string(rules), -1)
	if len(used) == 0 {
		t.Fatalf("the alerts use no metrics: %v", err)
	}
	for _, name := range used {
		if exported[name] == nil {
			t.Errorf("metric %s does not exist", name)
		}
	}
}

// TestDashboardNamesExistingMetrics checks that each query reads one of Refloat's metrics by labels
// that it has, and that the dashboard shows every metric.
func TestDashboardNamesExistingMetrics(t *testing.T) {
	var dashboard struct {
		Panels []struct {
			Title   string
			Targets []struct{ Expr, LegendFormat string }
		}
	}
	raw, err := os.ReadFile("../../deploy/dashboards/refloat.json")
	if err != nil || json.Unmarshal(raw, &dashboard) != nil {
		t.Fatalf("the dashboard is not JSON: %v", err)
	}
	exported, shown := exportedMetrics(t), map[string]bool{}
	for _, name := range metricName.FindAllString(string(raw), -1) {
		if shown[strings.TrimSuffix(name, "_bucket")] = true; exported[name] == nil {
			t.Errorf("metric %s does not exist", name)
		}
	}
	for name := range exported {
		if !shown[strings.TrimSuffix(name, "_bucket")] {
			t.Errorf("the dashboard does not show %s", name)
		}
	}
	for _, panel := range dashboard.Panels {
		for _, target := range panel.Targets {
			names := metricName.FindAllString(target.Expr, -1)
			if len(names) != 1 {
				t.Fatalf("panel %q: %s must read one metric of Refloat", panel.Title, target.Expr)
			}
			for _, m := range labelNames.FindAllStringSubmatch(target.Expr+target.LegendFormat, -1) {
				for label := range strings.SplitSeq(m[1]+m[2]+m[3], ", ") {
					if !slices.Contains(exported[names[0]], label) {
						t.Errorf("panel %q: %s has no label %s", panel.Title, names[0], label)
					}
				}
			}
		}
	}
}
