package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
)

// TestSimulateExitCodes checks that every error in a schedule is a usage error of one line.
func TestSimulateExitCodes(t *testing.T) {
	good := "apiVersion: refloat.dev/v1beta1\nkind: RecoverySchedule\nmetadata: {name: a}\nspec: {planRef: {name: dev}, teardown: {cron: \"0 20 * * *\"}, rebuild: {cron: \"0 8 * * *\"}}\n"
	file := filepath.Join(t.TempDir(), "broken.ics")
	if err := os.WriteFile(file, []byte("\x00\x01"), 0o600); err != nil {
		t.Fatal(err)
	}
	cron := func(text string) string { return strings.Replace(good, "0 20 * * *", text, 1) }
	for name, test := range map[string]struct {
		input string
		args  []string
		code  int
	}{
		"good":               {good, nil, cli.ExitDone},
		"Sunday as 7":        {cron("0 20 * * 7"), nil, cli.ExitDone},
		"29 February":        {cron("0 20 29 2 *"), nil, cli.ExitDone},
		"unknown zone":       {good + "  \n---\n" + strings.Replace(good, "spec: {", "spec: {timeZone: Europe/Roma, ", 1), nil, cli.ExitUsage},
		"zone in cron":       {cron("TZ=UTC 0 20 * * *"), nil, cli.ExitUsage},
		"six fields":         {cron("0 0 20 * * *"), nil, cli.ExitUsage},
		"@every":             {cron("@every 1h"), nil, cli.ExitUsage},
		"30 February":        {cron("0 20 30 2 *"), nil, cli.ExitUsage},
		"no YAML":            {"{", nil, cli.ExitUsage},
		"less than nothing":  {strings.Replace(good, "spec: {", "spec: {concurrency: -1, ", 1), nil, cli.ExitUsage},
		"nothing":            {"", nil, cli.ExitUsage},
		"no such file":       {"", []string{"-f", "/no/such/file"}, cli.ExitUsage},
		"bad calendar":       {strings.Replace(good, "spec: {", "spec: {calendar: {url: \"https://example.com\"}, ", 1), []string{"--calendar", file}, cli.ExitUsage},
		"no days":            {good, []string{"--days", "0"}, cli.ExitUsage},
		"words for days":     {good, []string{"--days", "many"}, cli.ExitUsage},
		"bad day":            {good, []string{"--from", "yesterday"}, cli.ExitUsage},
		"unknown output":     {good, []string{"-o", "pdf"}, cli.ExitUsage},
		"unknown flag":       {good, []string{"--until", "2027"}, cli.ExitUsage},
		"a name and a file":  {good, []string{"a"}, cli.ExitUsage},
		"more than one name": {good, []string{"a", "b"}, cli.ExitUsage},
	} {
		var out, errs strings.Builder
		args := append([]string{"schedule", "simulate", "-f", "-"}, test.args...)
		code := execute(t.Context(), args, cli.Env{In: strings.NewReader(test.input), Out: &out, Err: &errs})
		message := strings.TrimSuffix(errs.String(), "See 'refloat schedule simulate --help'.\n")
		if code != test.code || (code == cli.ExitDone) != (message == "") || strings.Count(message, "\n") > 1 || (code == cli.ExitDone) == (out.String() == "") {
			t.Errorf("%s: exit code %d, want %d, and said %q", name, code, test.code, message)
		}
	}
}
