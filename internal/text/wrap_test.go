package text

import (
	"strings"
	"testing"
)

func TestFill(t *testing.T) {
	prose := strings.Repeat("word ", 13) + "end:" // 69 columns
	url := "https://git.example.com/" + strings.Repeat("x", 70)
	for in, want := range map[string]string{
		"":                              "",
		"one\n  two":                    "one\n  two\n",
		"  " + prose + " one two three": "  " + prose + " one two\n    three\n",
		prose + " " + url:               prose + "\n  " + url + "\n",
		prose + " refloat run retry dev.1; or wait": prose + "\n  refloat run retry dev.1; or wait\n",
		prose + " in argocd there is no Secret":     prose + " in argocd\n  there is no Secret\n",
		prose + " see 'refloat run watch' now":      prose + " see\n  'refloat run watch' now\n",
		prose + " kubectl get a,b --path . " + url:  prose + "\n  kubectl get a,b --path . " + url + "\n",
	} {
		if got := Fill(in); got != want {
			t.Errorf("got:\n%swant:\n%s", got, want)
		}
	}
}

func TestCommandsAreNotBroken(t *testing.T) {
	for _, command := range []string{
		`kubectl patch cluster dev --type merge -p '{"spec": {"a": null, "b": "one. two; three"}}'`,
		`refloat snooze dev --for 2h --reason "a release, and then a load test. It takes long"`,
		`oc -n operators patch installplan install-1 --type merge -p '{"spec":{"approved":true}}'`,
		"export KUBECONFIG=/" + strings.Repeat("x", 70),
		"git remote add origin https://git.example.com/" + strings.Repeat("x", 40),
		"`gpg --export --armor " + strings.Repeat("x", 60) + "`",
	} {
		if got, want := Fold("run: "+command+". Then wait"), "run:\n  "+command+".\n  Then wait"; got != want {
			t.Errorf("got:\n%s\nwant:\n%s", got, want)
		}
	}
}

func TestFold(t *testing.T) {
	prose := strings.Repeat("word ", 10) + "end" // 53 columns
	for in, want := range map[string]string{
		"a  b\n\n c\n":                              "a  b\n\n c\n",
		"refloat: " + prose + " " + prose:           "refloat: " + prose + " word word word\n  " + prose[15:],
		"  " + prose + " " + prose + "\n":           "  " + prose + " word word word word word\n    " + prose[25:] + "\n",
		"✗ Waves         3.7s  " + prose + " late":  "✗ Waves         3.7s  " + prose + " late",
		"✗ Waves         3.7s  " + prose + " later": "✗ Waves         3.7s  " + prose + "\n" + strings.Repeat(" ", 22) + "later",
	} {
		if got := Fold(in); got != want {
			t.Errorf("got:\n%s\nwant:\n%s", got, want)
		}
	}
}
