package crds

import (
	"testing"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// TestFailoverOfPlanValidation checks the failover section of plans against the rules that the API
// server enforces.
func TestFailoverOfPlanValidation(t *testing.T) {
	refused := planRules(t)
	hook := func(url string) *v1beta1.Hook { return &v1beta1.Hook{URL: url} }
	good := hook("https://power.example.com/off")
	by := func(h *v1beta1.Hook) v1beta1.PlanFailover {
		return v1beta1.PlanFailover{Fence: v1beta1.FencePolicy{Method: v1beta1.FenceHook, Hook: h}}
	}
	secret := &v1beta1.LocalSecretReference{Name: "hook"}
	for name, test := range map[string]struct {
		failover v1beta1.PlanFailover
		refused  bool
	}{
		"defaults":                      {v1beta1.PlanFailover{}, false},
		"deleted":                       {v1beta1.PlanFailover{Fence: v1beta1.FencePolicy{Method: v1beta1.FenceDelete}}, false},
		"by a hook":                     {v1beta1.PlanFailover{Fence: v1beta1.FencePolicy{Method: v1beta1.FenceHook, Hook: good}}, false},
		"by no hook":                    {v1beta1.PlanFailover{Fence: v1beta1.FencePolicy{Method: v1beta1.FenceHook}}, true},
		"by both, without a hook":       {v1beta1.PlanFailover{Fence: v1beta1.FencePolicy{Method: v1beta1.FenceDeleteAfterHook}}, true},
		"unknown method":                {v1beta1.PlanFailover{Fence: v1beta1.FencePolicy{Method: "Pray"}}, true},
		"no URL":                        {v1beta1.PlanFailover{Fence: v1beta1.FencePolicy{Method: v1beta1.FenceHook, Hook: hook("")}}, true},
		"another scheme":                {v1beta1.PlanFailover{Fence: v1beta1.FencePolicy{Method: v1beta1.FenceHook, Hook: hook("file:///etc/passwd")}}, true},
		"a password in the URL":         {by(hook("https://ada:secret@power.example.com/off")), true},
		"a user in the URL":             {by(hook("https://ada@power.example.com")), true},
		"an @ in the path":              {by(hook("https://power.example.com:8443/off/@dev?to=a@b")), false},
		"a host alone":                  {by(hook("http://[::1]:8080")), false},
		"http without a Secret":         {by(hook("http://power.example.com/off")), false},
		"http with a Secret":            {by(&v1beta1.Hook{URL: "http://power.example.com/off", SecretRef: secret}), true},
		"https with a Secret":           {by(&v1beta1.Hook{URL: good.URL, SecretRef: secret}), false},
		"switch by http with a Secret":  {v1beta1.PlanFailover{Switch: []v1beta1.SwitchHook{{Name: "dns", URL: "http://dns", SecretRef: secret}}}, true},
		"switch by https with a Secret": {v1beta1.PlanFailover{Switch: []v1beta1.SwitchHook{{Name: "dns", URL: "https://dns", SecretRef: secret}}}, false},
		"switch with a password":        {v1beta1.PlanFailover{Switch: []v1beta1.SwitchHook{{Name: "dns", URL: "https://a:b@dns"}}}, true},
		"two lines":                     {v1beta1.PlanFailover{Fence: v1beta1.FencePolicy{Method: v1beta1.FenceHook, Hook: hook("https://a\nb")}}, true},
		"too long a hook":               {v1beta1.PlanFailover{Switch: []v1beta1.SwitchHook{{Name: "dns", URL: "https://dns", Timeout: v1beta1.Duration{Duration: 2 * time.Hour}}}}, true},
		"switch hooks":                  {v1beta1.PlanFailover{Switch: []v1beta1.SwitchHook{{Name: "dns", URL: good.URL}, {Name: "lb", URL: good.URL}}}, false},
		"a directory":                   {v1beta1.PlanFailover{Switch: []v1beta1.SwitchHook{{Name: "dns", Apply: "dns"}}}, false},
		"a directory and a hook":        {v1beta1.PlanFailover{Switch: []v1beta1.SwitchHook{{Name: "dns", URL: good.URL, Apply: "dns"}}}, true},
		"a directory with a Secret":     {v1beta1.PlanFailover{Switch: []v1beta1.SwitchHook{{Name: "dns", SecretRef: secret, Apply: "dns"}}}, true},
		"a switch that does nothing":    {v1beta1.PlanFailover{Switch: []v1beta1.SwitchHook{{Name: "dns"}}}, true},
		"a switch hook without a name":  {v1beta1.PlanFailover{Switch: []v1beta1.SwitchHook{{URL: good.URL}}}, true},
		"a name that is a path":         {v1beta1.PlanFailover{Switch: []v1beta1.SwitchHook{{Name: "../dns", URL: good.URL}}}, true},
		"seventeen switch hooks":        {v1beta1.PlanFailover{Switch: make([]v1beta1.SwitchHook, 17)}, true},
	} {
		spec := v1beta1.RecoveryPlanSpec{
			Source: v1beta1.GitSource{URL: "https://git.example.com/a.git"}, Cluster: v1beta1.ClusterTemplate{Name: "dev", Path: "capi"},
			State: []v1beta1.StatePath{{Path: "state"}}, Failover: &test.failover,
		}
		if errs := refused(spec); (len(errs) > 0) != test.refused {
			t.Errorf("%s: refused for %v, want refused %t", name, errs, test.refused)
		}
	}
}

// TestRecoveryPointValidation checks the limits of the recovery point objective.
func TestRecoveryPointValidation(t *testing.T) {
	refused := planRules(t)
	for age, no := range map[time.Duration]bool{0: true, -time.Hour: true, time.Second: false, 8760 * time.Hour: false, 8761 * time.Hour: true} {
		spec := v1beta1.RecoveryPlanSpec{
			Source: v1beta1.GitSource{URL: "https://git.example.com/a.git"}, Cluster: v1beta1.ClusterTemplate{Name: "dev", Path: "capi"},
			State: []v1beta1.StatePath{{Path: "state"}}, Objective: v1beta1.Objective{LostWrites: &v1beta1.Duration{Duration: age}},
			Data: &v1beta1.DataPolicy{},
		}
		if errs := refused(spec); (len(errs) > 0) != no {
			t.Errorf("%s: refused for %v, want refused %t", age, errs, no)
		}
	}
}

// TestFailoverRequestValidation checks that only failovers and failbacks name the plan that takes
// over, and that it cannot change later.
func TestFailoverRequestValidation(t *testing.T) {
	refused := rulesOf(t, "RecoveryRun")
	to := func(plan string) *v1beta1.FailoverRequest {
		return &v1beta1.FailoverRequest{To: v1beta1.PlanReference{Name: plan}}
	}
	request := func(operation v1beta1.Operation, failover *v1beta1.FailoverRequest) v1beta1.RecoveryRunSpec {
		return v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: "dev"}, Operation: operation, Failover: failover}
	}
	graceful := request("Failover", to("other"))
	graceful.Expect.State = v1beta1.ExpectAlive
	for name, test := range map[string]struct {
		is, was v1beta1.RecoveryRunSpec // was equals is, but has no operation if it is empty
		refused bool
	}{
		"failover":                {is: request("Failover", to("other"))},
		"failback":                {is: request("Failback", to("dev"))},
		"failover without a plan": {is: request("Failover", nil), refused: true},
		"failover to itself":      {is: request("Failover", to("dev")), refused: true},
		"failback to another":     {is: request("Failback", to("other")), refused: true},
		"rebuild that fails over": {is: request("Rebuild", to("other")), refused: true},
		"to another one":          {is: request("Failover", to("third")), was: request("Failover", to("other")), refused: true},
		"another mode":            {is: graceful, was: request("Failover", to("other")), refused: true},
	} {
		was := test.was
		if was.Operation == "" {
			was = test.is
		}
		if errs := refused(test.is, was); (len(errs) > 0) != test.refused {
			t.Errorf("%s: refused for %v, want refused %t", name, errs, test.refused)
		}
	}
}

// TestUnfencedNeedsReason checks that an approval without a fence requires a reason.
func TestUnfencedNeedsReason(t *testing.T) {
	refused := rulesOf(t, "RunApproval")
	given := v1beta1.RunApprovalSpec{RunRef: v1beta1.RunReference{Name: "dev-1"}, Digest: "sha256:0", ApprovedBy: "grace", Unfenced: true}
	if len(refused(given, given)) == 0 {
		t.Error("no reason is accepted")
	}
	given.Reason = "unplugged"
	if errs := refused(given, given); len(errs) > 0 {
		t.Errorf("a reason is refused: %v", errs)
	}
}
