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
