package deploy_test

import (
	"os"
	"regexp"
	"testing"
)

// TestMonitoringUsesTheWordsOfStates looks for other words than Outage, which docs/reference/states.md has.
func TestMonitoringUsesTheWordsOfStates(t *testing.T) {
	for _, file := range []string{"alerts/refloat.rules.yaml", "dashboards/refloat.json"} {
		content, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if found := regexp.MustCompile(`(?i).*(dead\b|offline|unreachable).*`).Find(content); found != nil {
			t.Errorf("%s: %s", file, found)
		}
	}
}
