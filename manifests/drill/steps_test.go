package drill_test

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/drill"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

const database = `{apiVersion: example.com/v1, kind: Database, metadata: {name: o, namespace: a},
  spec: {password: geheim, repos: [{name: local, schedule: daily}, {name: cloud, schedule: daily, s3: {}}]}}`

// ownFile gives the kinds Database and Secret a drill, as the file of a user does.
func ownFile(t *testing.T, step string) {
	t.Helper()
	dir := t.TempDir()
	content := `{name: own, source: a, kinds: [{match: [Database.example.com, Secret], drill: {rule: Backups, why: it would write, ` + step + `}}]}`
	if err := errors.Join(os.WriteFile(filepath.Join(dir, "own.yaml"), []byte(content), 0o600), kinds.Load(dir)); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { kinds.Load("") })
}

func TestStepsOfUsers(t *testing.T) {
	ownFile(t, `remove: [spec.repos.schedule], filter: {fields: [spec.repos], keep: "!has(value.s3)"}, then: [{set: {spec: {local: true}}, change: is local}]`)
	given := parse(t, database)
	r, err := drill.Apply(given, nil, drill.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if spec := jsonOf(t, find(r, "Database", "o").Object["spec"]); spec != `{"local":true,"password":"geheim","repos":[{"name":"local"}]}` {
		t.Errorf("spec is %s", spec)
	}
	for n, want := range []string{"loses spec.repos.schedule", "loses spec.repos[1]", "is local"} {
		if c := r.Changes[n]; c.Change != want || c.Rule != "Backups" {
			t.Errorf("change %d is %s, want %q", n, c, want)
		}
	}
	if now := dump(t, given); now != dump(t, parse(t, database)) {
		t.Errorf("the given object was changed: %s", now)
	}
}

// TestFailedStepsRefuse checks that a step that cannot be carried out never lets the object pass.
func TestFailedStepsRefuse(t *testing.T) {
	for step, says := range map[string]string{
		`when: spec.backup.enabled, omit: true`:                    "no such key: backup",
		`when: spec.password, omit: true`:                          "must return true or false",
		`steps: [{when: value == 1, omit: true}]`:                  "evaluate when of drill rule Backups",
		`filter: {fields: [spec.repos], keep: size(value.s3) > 0}`: "filter spec.repos: no such key: s3",
		`filter: {fields: [spec.password], keep: "false"}`:         "filter spec.password: it is not a list or a map",
		`set: {spec: {repos: {paused: true}}}`:                     "spec.repos is not a map",
		`set: {spec: {password: {from: none}}}`:                    "spec.password is not a map",
	} {
		t.Run(step, func(t *testing.T) {
			ownFile(t, step)
			_, err := drill.Apply(parse(t, database), nil, drill.Options{})
			var refused manifests.Problems
			if !errors.As(err, &refused) || !strings.Contains(err.Error(), says) || strings.Contains(err.Error(), "geheim") {
				t.Errorf("%v, want a refusal that says %q", err, says)
			}
			drilled(t, database, drill.Options{Overrides: []drill.Override{{Kind: "Database", Action: drill.Omit}}})
		})
	}
}

func TestFailedStepsHideSecrets(t *testing.T) {
	ownFile(t, `filter: {fields: [stringData], keep: "{'local': true}[value]"}`)
	_, err := drill.Apply(parse(t, `{apiVersion: v1, kind: Secret, metadata: {name: o, namespace: a}, stringData: {store: geheim}}`), nil, drill.Options{})
	if err == nil || strings.Contains(err.Error(), "geheim") {
		t.Errorf("got %v, want a refusal without the value", err)
	}
}

// A condition can leave the object in the drill, so omit alone does not cover its credentials.
func TestConditionalOmitChecksCredentials(t *testing.T) {
	ownFile(t, `when: has(spec.backup), omit: true`)
	in := strings.Replace(database, "password: geheim", "env: [{name: AWS_ACCESS_KEY_ID}]", 1)
	if _, err := drill.Apply(parse(t, in), nil, drill.Options{}); err == nil || !strings.Contains(err.Error(), "has cloud credentials") {
		t.Errorf("got %v, want a refusal", err)
	}
}
