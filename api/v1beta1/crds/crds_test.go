package crds

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	crdvalidation "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/validation"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// TestPlanValidation checks plans against the rules that the API server enforces.
func TestPlanValidation(t *testing.T) {
	refused := planRules(t)
	within := func(d time.Duration) *v1beta1.Duration { return &v1beta1.Duration{Duration: d} }
	url := func(s string) func(*v1beta1.RecoveryPlanSpec) {
		return func(p *v1beta1.RecoveryPlanSpec) { p.Source.URL = s }
	}
	mirrors := func(urls ...string) func(*v1beta1.RecoveryPlanSpec) {
		return func(p *v1beta1.RecoveryPlanSpec) {
			for _, u := range urls {
				p.Source.Mirrors = append(p.Source.Mirrors, v1beta1.GitMirror{URL: u})
			}
		}
	}
	charts := func(from, to string) func(*v1beta1.RecoveryPlanSpec) {
		return func(p *v1beta1.RecoveryPlanSpec) {
			p.DependencyMirrors = append(p.DependencyMirrors, v1beta1.Mirror{From: from, To: to})
		}
	}
	verified := func(mode v1beta1.GitVerifyMode, ref v1beta1.GitRef) func(*v1beta1.RecoveryPlanSpec) {
		return func(p *v1beta1.RecoveryPlanSpec) {
			p.Source.Ref = ref
			p.Source.Verify = &v1beta1.GitVerification{Mode: mode, SecretRef: v1beta1.LocalSecretReference{Name: "signers"}}
		}
	}
	argo := func(namespace string, clusters ...v1beta1.ArgoCDCluster) func(*v1beta1.RecoveryPlanSpec) {
		return func(p *v1beta1.RecoveryPlanSpec) {
			p.ArgoCD = &v1beta1.ArgoCDPolicy{Namespace: namespace, Clusters: clusters}
		}
	}
	one := v1beta1.ObjectPattern{Kind: "Deployment", Name: "agent"}
	waived := func(object v1beta1.ObjectPattern, leftover, reason string) func(*v1beta1.RecoveryPlanSpec) {
		return func(p *v1beta1.RecoveryPlanSpec) {
			p.Teardown.Loss.Waivers = []v1beta1.LossWaiver{{Object: object, Leftover: leftover, Reason: reason, Until: metav1.Now()}}
		}
	}
	drills := func(d v1beta1.DrillPolicy) func(*v1beta1.RecoveryPlanSpec) {
		return func(p *v1beta1.RecoveryPlanSpec) { p.Drill = d }
	}
	for name, test := range map[string]struct {
		change  func(*v1beta1.RecoveryPlanSpec)
		refused bool
	}{
		"a cluster of Argo CD by name":   {change: argo("gitops", v1beta1.ArgoCDCluster{Name: "eu-1"})},
		"a cluster of Argo CD by server": {change: argo("", v1beta1.ArgoCDCluster{Server: "https://eu.example.com"})},
		"a cluster without either":       {argo("", v1beta1.ArgoCDCluster{}), true},
		"no name of a namespace":         {argo("Git_Ops"), true},
		"charts of a registry":           {change: charts("oci://quay.io", "oci://mirror.example.com:5000/quay")},
		"charts of a repository":         {change: charts("https://charts.example.com/stable", "oci://mirror.example.com")},
		"charts from this machine":       {change: charts("https://charts.example.com", "http://127.0.0.1:8080/charts")},
		"charts from this machine by v6": {change: charts("https://charts.example.com", "http://[::1]:8080/charts")},
		"repositories by ssh":            {change: charts("ssh://git.example.com/team", "https://mirror.example.com/team")},
		"repositories of a user":         {charts("ssh://git@git.example.com/team", "https://mirror.example.com/team"), true},
		"repositories in a registry":     {charts("ssh://git.example.com/team", "oci://mirror.example.com/team"), true},
		"charts in the clear":            {charts("https://charts.example.com", "http://mirror.example.com"), true},
		"charts from a look-alike":       {charts("https://charts.example.com", "http://127.0.0.1.example.com"), true},
		"charts with a login":            {charts("https://charts.example.com", "https://user:word@mirror.example.com"), true},
		"registry from a repository":     {charts("oci://quay.io", "https://mirror.example.com"), true},
		"charts of no address":           {charts("quay.io", "oci://mirror.example.com"), true},
		"a drill as it is":               {change: drills(v1beta1.DrillPolicy{Profile: v1beta1.ProfileNone})},
		"a drill as it is, but changed":  {drills(v1beta1.DrillPolicy{Profile: v1beta1.ProfileNone, Overrides: []v1beta1.DrillOverride{{ObjectPattern: one, Action: v1beta1.DrillOmit}}}), true},
		"another profile":                {drills(v1beta1.DrillPolicy{Profile: "Brave"}), true},
		"disabled in a drill":            {change: drills(v1beta1.DrillPolicy{Overrides: []v1beta1.DrillOverride{{ObjectPattern: one, Action: v1beta1.DrillScaleToZero}}})},
		"an unknown action":              {drills(v1beta1.DrillPolicy{Overrides: []v1beta1.DrillOverride{{ObjectPattern: one, Action: "Watch"}}}), true},
		"everything disabled":            {drills(v1beta1.DrillPolicy{Overrides: []v1beta1.DrillOverride{{Action: v1beta1.DrillOmit}}}), true},
		"kept in a drill":                {change: drills(v1beta1.DrillPolicy{Overrides: []v1beta1.DrillOverride{{ObjectPattern: one, Action: v1beta1.DrillKeep, Reason: "reads only"}}})},
		"kept without a reason":          {drills(v1beta1.DrillPolicy{Overrides: []v1beta1.DrillOverride{{ObjectPattern: one, Action: v1beta1.DrillKeep}}}), true},
		"a destination":                  {change: drills(v1beta1.DrillPolicy{Egress: &v1beta1.DrillEgress{Allow: []v1beta1.DrillDestination{{CIDR: "10.1.0.0/16", Ports: []int32{443}}, {CIDR: "fd00::/8"}}}})},
		"a destination by name":          {drills(v1beta1.DrillPolicy{Egress: &v1beta1.DrillEgress{Allow: []v1beta1.DrillDestination{{CIDR: "git.example.com"}}}}), true},
		"a destination of port 0":        {drills(v1beta1.DrillPolicy{Egress: &v1beta1.DrillEgress{Allow: []v1beta1.DrillDestination{{CIDR: "10.1.0.0/16", Ports: []int32{0}}}}}), true},
		"everywhere and somewhere":       {drills(v1beta1.DrillPolicy{Egress: &v1beta1.DrillEgress{Policy: v1beta1.EgressAllow, Allow: []v1beta1.DrillDestination{{CIDR: "10.1.0.0/16"}}}}), true},
		"no times":                       {change: func(*v1beta1.RecoveryPlanSpec) {}},
		"longest times":                  {change: func(p *v1beta1.RecoveryPlanSpec) { p.Waves.Timeout = *within(168 * time.Hour) }},
		"negative waves":                 {func(p *v1beta1.RecoveryPlanSpec) { p.Waves.Timeout = *within(-1) }, true},
		"long readiness":                 {func(p *v1beta1.RecoveryPlanSpec) { p.Cluster.Ready.Timeout = *within(169 * time.Hour) }, true},
		"long teardown":                  {func(p *v1beta1.RecoveryPlanSpec) { p.Teardown.Timeout = *within(169 * time.Hour) }, true},
		"no objective":                   {func(p *v1beta1.RecoveryPlanSpec) { p.Objective.RecoveryTime = within(0) }, true},
		"https":                          {change: url("https://git.example.com/a@b.git")},
		"https with token":               {url("https://TOKEN@git.example.com/a.git"), true},
		"https with login":               {url("https://user:word@git.example.com/a.git"), true},
		"ssh":                            {change: url("ssh://git.example.com/a.git")},
		"ssh with user":                  {change: url("ssh://git@git.example.com:22/a.git")},
		"ssh with login":                 {url("ssh://user:word@git.example.com/a.git"), true},
		"user, host, path":               {change: url("git@git.example.com:a.git")},
		"file":                           {change: url("file:///srv/a@b.git")},
		"optional by name":               {change: func(p *v1beta1.RecoveryPlanSpec) { p.Waves.Optional = []v1beta1.ObjectPattern{{Name: "preview-*"}} }},
		"optional: all":                  {func(p *v1beta1.RecoveryPlanSpec) { p.Waves.Optional = []v1beta1.ObjectPattern{{Group: "apps"}} }, true},
		"mirrors":                        {change: mirrors("https://git.example.com/a.git", "git@git.example.com:a.git", "file:///srv/a.git")},
		"mirror with login":              {mirrors("https://user:word@git.example.com/a.git"), true},
		"mirror elsewhere":               {mirrors("ftp://git.example.com/a.git"), true},
		"many mirrors":                   {mirrors(slices.Repeat([]string{"https://git.example.com/a.git"}, 9)...), true},
		"version range":                  {change: func(p *v1beta1.RecoveryPlanSpec) { p.Source.Ref.SemVer = ">=1.0.0 <2.0.0" }},
		"range and tag":                  {func(p *v1beta1.RecoveryPlanSpec) { p.Source.Ref = v1beta1.GitRef{SemVer: "1.x", Tag: "v1.0.0"} }, true},
		"long range":                     {func(p *v1beta1.RecoveryPlanSpec) { p.Source.Ref.SemVer = strings.Repeat("1", 129) }, true},
		"verified commit":                {change: verified("Commit", v1beta1.GitRef{Branch: "main"})},
		"verified tag":                   {change: verified("Tag", v1beta1.GitRef{Tag: "v1.0.0"})},
		"verified range":                 {change: verified("TagAndCommit", v1beta1.GitRef{SemVer: "1.x"})},
		"verified no tag":                {verified("Tag", v1beta1.GitRef{Branch: "main"}), true},
		"verified no ref":                {verified("TagAndCommit", v1beta1.GitRef{}), true},
		"verified how":                   {verified("HEAD", v1beta1.GitRef{}), true},
		"waiver of an object":            {change: waived(one, "", "done")},
		"waiver of a leftover":           {change: waived(v1beta1.ObjectPattern{}, "192.0.2.1", "released")},
		"waiver without a reason":        {waived(v1beta1.ObjectPattern{}, "192.0.2.1", ""), true},
		"waiver of nothing":              {waived(v1beta1.ObjectPattern{}, "", "released"), true},
		"waiver of both":                 {waived(one, "192.0.2.1", "released"), true},
		"checked only when asked":        {change: func(p *v1beta1.RecoveryPlanSpec) { p.Check.Every = within(0) }},
		"checked each minute":            {change: func(p *v1beta1.RecoveryPlanSpec) { p.Check.Every = within(time.Minute) }},
		"checked all the time":           {func(p *v1beta1.RecoveryPlanSpec) { p.Check.Every = within(time.Second) }, true},
		"checked backwards":              {func(p *v1beta1.RecoveryPlanSpec) { p.Check.Every = within(-time.Hour) }, true},
		"checked hardly ever":            {func(p *v1beta1.RecoveryPlanSpec) { p.Check.Every = within(169 * time.Hour) }, true},
		"a drill each quarter":           {change: func(p *v1beta1.RecoveryPlanSpec) { p.Check.MaxDrillAge = within(90 * 24 * time.Hour) }},
		"a drill each minute":            {func(p *v1beta1.RecoveryPlanSpec) { p.Check.MaxDrillAge = within(time.Minute) }, true},
		"namespace of bootstrap Secrets": {func(p *v1beta1.RecoveryPlanSpec) { p.BootstrapSecrets[0].Namespace = "Not_one" }, true},
	} {
		spec := v1beta1.RecoveryPlanSpec{
			Source: v1beta1.GitSource{URL: "https://git.example.com/a.git"}, Cluster: v1beta1.ClusterTemplate{Name: "dev", Path: "capi"},
			State:            []v1beta1.StatePath{{Path: "state"}},
			BootstrapSecrets: []v1beta1.BootstrapSecret{{SecretRef: v1beta1.LocalSecretReference{Name: "age"}, Namespace: "flux-system"}},
		}
		test.change(&spec)
		if errs := refused(spec); (len(errs) > 0) != test.refused {
			t.Errorf("%s: refused for %v, want refused %t", name, errs, test.refused)
		}
	}
}

// TestDefinitionsAreAccepted checks the definitions as the API server does, including the cost of
// their rules.
func TestDefinitionsAreAccepted(t *testing.T) {
	all, err := All()
	if err != nil {
		t.Fatal(err)
	}
	for _, definition := range all {
		var internal apiextensions.CustomResourceDefinition
		apiextensionsv1.SetDefaults_CustomResourceDefinition(definition)
		apiextensionsv1.SetDefaults_CustomResourceDefinitionSpec(&definition.Spec)
		if err := apiextensionsv1.Convert_v1_CustomResourceDefinition_To_apiextensions_CustomResourceDefinition(definition, &internal, nil); err != nil {
			t.Fatal(err)
		}
		internal.Status.StoredVersions = []string{"v1beta1"}
		if errs := crdvalidation.ValidateCustomResourceDefinition(t.Context(), &internal); len(errs) > 0 {
			t.Errorf("%s: %v", definition.Name, errs)
		}
	}
}

// TestNumberOfFields keeps the API small. See docs/decisions/api.md.
func TestNumberOfFields(t *testing.T) {
	const limit = 700
	all, err := All()
	if err != nil {
		t.Fatal(err)
	}
	count := 0
	for _, definition := range all {
		root := definition.Spec.Versions[0].Schema.OpenAPIV3Schema.Properties
		count += fieldsIn(root["spec"]) + fieldsIn(root["status"])
	}
	if count > limit {
		t.Errorf("the API has %d fields, and may have %d; remove one for each that you add", count, limit)
	}
}

func fieldsIn(schema apiextensionsv1.JSONSchemaProps) int {
	if schema.Items != nil {
		return fieldsIn(*schema.Items.Schema)
	}
	if values := schema.AdditionalProperties; values != nil && values.Schema != nil {
		return fieldsIn(*values.Schema)
	}
	count := len(schema.Properties)
	for name, property := range schema.Properties {
		if name != "conditions" {
			count += fieldsIn(property)
		}
	}
	return count
}

// TestRunIsImmutable changes one field of a run after the other. Only cancel may change.
func TestRunIsImmutable(t *testing.T) {
	refused := rulesOf(t, "RecoveryRun")
	requested := func() v1beta1.RecoveryRunSpec {
		return v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: "dev"}, Operation: "Drill", Reason: "monthly", RequestedBy: "ada", Expect: v1beta1.Expectation{Cluster: "dev"}}
	}
	cancelled := requested()
	cancelled.Cancel = &v1beta1.Cancellation{Reason: "wrong cluster"}
	repeated := requested()
	repeated.Schedule = &v1beta1.ScheduledTime{Name: "nightly", UID: "uid", Nominal: "2026-12-01T20:00", Due: metav1.NewMicroTime(time.Unix(1, 0))}
	repeated.Skipped = &v1beta1.SkippedCommit{Commit: "bad", Message: "it crashes"}
	for name, test := range map[string]struct {
		from    v1beta1.RecoveryRunSpec
		change  func(*v1beta1.RecoveryRunSpec)
		refused bool
	}{
		"nothing":              {requested(), func(*v1beta1.RecoveryRunSpec) {}, false},
		"cancelled":            {requested(), func(s *v1beta1.RecoveryRunSpec) { s.Cancel = cancelled.Cancel }, false},
		"still cancelled":      {cancelled, func(*v1beta1.RecoveryRunSpec) {}, false},
		"plan":                 {requested(), func(s *v1beta1.RecoveryRunSpec) { s.PlanRef.Name = "prod" }, true},
		"operation":            {requested(), func(s *v1beta1.RecoveryRunSpec) { s.Operation = "Teardown" }, true},
		"reason":               {requested(), func(s *v1beta1.RecoveryRunSpec) { s.Reason = "" }, true},
		"requester":            {requested(), func(s *v1beta1.RecoveryRunSpec) { s.RequestedBy = "grace" }, true},
		"requester taken away": {requested(), func(s *v1beta1.RecoveryRunSpec) { s.RequestedBy = "" }, true},
		"cluster":              {requested(), func(s *v1beta1.RecoveryRunSpec) { s.Expect.Cluster = "prod" }, true},
		"UID of the cluster":   {requested(), func(s *v1beta1.RecoveryRunSpec) { s.Expect.ClusterUID = "uid" }, true},
		"what is retried":      {requested(), func(s *v1beta1.RecoveryRunSpec) { s.Operation, s.Rebuild.RetryOf = "Rebuild", "dev-1" }, true},
		"holds overridden":     {requested(), func(s *v1beta1.RecoveryRunSpec) { s.Overrides = []v1beta1.Override{"Holds"} }, true},
		"overrides, no name":   {requested(), func(s *v1beta1.RecoveryRunSpec) { s.Overrides, s.RequestedBy = []v1beta1.Override{"Holds"}, "" }, true},
		"kept":                 {requested(), func(s *v1beta1.RecoveryRunSpec) { s.Drill.Keep = &v1beta1.Duration{Duration: time.Hour} }, true},
		"rehearsal":            {requested(), func(s *v1beta1.RecoveryRunSpec) { s.Drill.Rehearses = &v1beta1.PlanReference{Name: "prod"} }, true},
		"still repeated":       {repeated, func(*v1beta1.RecoveryRunSpec) {}, false},
		"repeated no more":     {repeated, func(s *v1beta1.RecoveryRunSpec) { s.Skipped = nil }, true},
		"cancelled no more":    {cancelled, func(s *v1beta1.RecoveryRunSpec) { s.Cancel = nil }, true},
		"cancelled otherwise":  {cancelled, func(s *v1beta1.RecoveryRunSpec) { s.Cancel = &v1beta1.Cancellation{Reason: "done"} }, true},
		"cancelled, no reason": {requested(), func(s *v1beta1.RecoveryRunSpec) { s.Cancel = &v1beta1.Cancellation{} }, true},
	} {
		to := test.from
		test.change(&to)
		if errs := refused(to, test.from); (len(errs) > 0) != test.refused {
			t.Errorf("%s: refused for %v, want refused %t", name, errs, test.refused)
		}
	}
}

// TestOperationIsAUnion checks that a run has only the options of its operation.
func TestOperationIsAUnion(t *testing.T) {
	refused := rulesOf(t, "RecoveryRun")
	for text, want := range map[string]bool{
		"operation: Rebuild, rebuild: {again: true}, expect: {state: Unreachable}":  false,
		"operation: Drill, drill: {keep: 1h, rehearses: {name: prod}}":              false,
		"operation: Failover, failover: {to: {name: spare}}, expect: {state: Dead}": false,
		"operation: Teardown, rebuild: {again: true}":                               true,
		"operation: Rebuild, drill: {keep: 1h}":                                     true,
		"operation: Drill, drill: {rehearses: {name: dev}}":                         true,
		"operation: Rebuild, expect: {state: Dead}":                                 true,
		"operation: Teardown, expect: {state: Unreachable}":                         true,
		"operation: Rebuild, rebuild: {retryOf: a}, expect: {state: Unreachable}":   true,
		"operation: Rebuild, rebuild: {retryOf: a}, point: {}":                      true,
	} {
		var spec v1beta1.RecoveryRunSpec
		if err := yaml.UnmarshalStrict([]byte("{planRef: {name: dev}, "+text+"}"), &spec); err != nil {
			t.Fatal(err)
		}
		if errs := refused(spec, spec); (len(errs) > 0) != want {
			t.Errorf("%s: refused for %v, want refused %t", text, errs, want)
		}
	}
}

func TestApprovalIsImmutable(t *testing.T) {
	refused := rulesOf(t, "RunApproval")
	given := v1beta1.RunApprovalSpec{RunRef: v1beta1.RunReference{Name: "dev-1"}, Digest: "sha256:0", ApprovedBy: "grace"}
	if errs := refused(given, given); len(errs) > 0 {
		t.Errorf("as it was: %v", errs)
	}
	for name, change := range map[string]func(*v1beta1.RunApprovalSpec){
		"run":      func(s *v1beta1.RunApprovalSpec) { s.RunRef.Name = "dev-2" },
		"digest":   func(s *v1beta1.RunApprovalSpec) { s.Digest = "sha256:1" },
		"approver": func(s *v1beta1.RunApprovalSpec) { s.ApprovedBy = "ada" },
		"expiry":   func(s *v1beta1.RunApprovalSpec) { s.ExpiresAt = &metav1.Time{Time: time.Now()} },
	} {
		changed := given
		change(&changed)
		if len(refused(changed, given)) == 0 {
			t.Errorf("another %s is accepted", name)
		}
	}
}

func TestBudgetValidation(t *testing.T) {
	refused := rulesOf(t, "TeardownBudget")
	hourly := func(n int32) func(*v1beta1.TeardownBudgetSpec) {
		return func(s *v1beta1.TeardownBudgetSpec) { s.MaxPerHour = &n }
	}
	down := func(v intstr.IntOrString) func(*v1beta1.TeardownBudgetSpec) {
		return func(s *v1beta1.TeardownBudgetSpec) { s.MaxDown = &v }
	}
	waits := func(d time.Duration) func(*v1beta1.TeardownBudgetSpec) {
		return func(s *v1beta1.TeardownBudgetSpec) { hourly(1)(s); s.WaitFor = &v1beta1.Duration{Duration: d} }
	}
	for name, test := range map[string]struct {
		change  func(*v1beta1.TeardownBudgetSpec)
		refused bool
	}{
		"no limit":         {func(*v1beta1.TeardownBudgetSpec) {}, true},
		"one an hour":      {hourly(1), false},
		"freeze":           {hourly(0), false},
		"negative":         {hourly(-1), true},
		"too many":         {hourly(501), true},
		"number down":      {down(intstr.FromInt32(3)), false},
		"negative down":    {down(intstr.FromInt32(-3)), true},
		"none down":        {down(intstr.FromString("0%")), false},
		"a third down":     {down(intstr.FromString("33%")), false},
		"all down":         {down(intstr.FromString("100%")), false},
		"more than all":    {down(intstr.FromString("101%")), true},
		"number as string": {down(intstr.FromString("3")), true},
		"fraction":         {down(intstr.FromString("3.5%")), true},
		"fails at once":    {waits(0), false},
		"waits a week":     {waits(168 * time.Hour), false},
		"waits too long":   {waits(169 * time.Hour), true},
	} {
		spec := v1beta1.TeardownBudgetSpec{PlanSelector: metav1.LabelSelector{MatchLabels: map[string]string{"tier": "dev"}}}
		test.change(&spec)
		if errs := refused(spec, nil); (len(errs) > 0) != test.refused {
			t.Errorf("%s: refused for %v, want refused %t", name, errs, test.refused)
		}
	}
}

// planRules returns the rules for new plans.
func planRules(t *testing.T) func(v1beta1.RecoveryPlanSpec) field.ErrorList {
	t.Helper()
	refused := rulesOf(t, "RecoveryPlan")
	return func(spec v1beta1.RecoveryPlanSpec) field.ErrorList { return refused(spec, nil) }
}

// rulesOf returns the rules for the spec of a kind. Its old is nil for new objects.
func rulesOf(t *testing.T, kind string) func(spec, old any) field.ErrorList {
	t.Helper()
	rules, err := RulesOf(kind)
	if err != nil {
		t.Fatal(err)
	}
	return func(spec, old any) field.ErrorList {
		var before any
		if old != nil {
			before = contentOf(t, old)
		}
		return rules.Broken(t.Context(), contentOf(t, spec), before)
	}
}

func contentOf(t *testing.T, spec any) map[string]any {
	t.Helper()
	raw, err := json.Marshal(spec)
	if err != nil {
		t.Fatal(err)
	}
	var content map[string]any
	if err := utiljson.Unmarshal(raw, &content); err != nil {
		t.Fatal(err)
	}
	return content
}
