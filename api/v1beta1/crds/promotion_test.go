package crds

import "testing"

func TestPromotedFrom(t *testing.T) {
	const hash = "0123456789012345678901234567890123456789"
	rules, err := RulesOf("RecoveryPlan")
	if err != nil {
		t.Fatal(err)
	}
	plan := func(from string, ref ...string) any {
		source := map[string]any{"url": "https://git.example.com/fleet.git"}
		if from != "" {
			source["promotedFrom"] = map[string]any{"plan": from, "verifiedFor": "24h"}
		}
		if len(ref) > 0 {
			source["ref"] = map[string]any{ref[0]: ref[1]}
		}
		return map[string]any{"source": source, "cluster": map[string]any{"name": "dev", "path": "capi"}, "state": []any{map[string]any{"path": "state"}}}
	}
	for name, test := range map[string]struct {
		old, now any
		refused  bool
	}{
		"a new plan":             {nil, plan("qa"), false},
		"with a branch":          {nil, plan("qa", "branch", "main"), true},
		"not promoted yet":       {plan("qa"), plan("qa"), false},
		"promoted":               {plan("qa"), plan("qa", "commit", hash), false},
		"the commit is removed":  {plan("qa", "commit", hash), plan("qa"), true},
		"added without a commit": {plan("", "branch", "main"), plan("qa"), true},
		"added with a commit":    {plan("", "branch", "main"), plan("qa", "commit", hash), false},
		"back to a branch":       {plan("qa", "commit", hash), plan("", "branch", "main"), false},
	} {
		if errs := rules.Broken(t.Context(), test.now, test.old); (len(errs) > 0) != test.refused {
			t.Errorf("%s: %v", name, errs)
		}
	}
}
