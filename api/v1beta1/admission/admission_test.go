package admission

import (
	"context"
	"strings"
	"testing"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/version"
	"k8s.io/apiserver/pkg/admission"
	plugincel "k8s.io/apiserver/pkg/admission/plugin/cel"
	"k8s.io/apiserver/pkg/admission/plugin/policy/validating"
	"k8s.io/apiserver/pkg/admission/plugin/webhook/matchconditions"
	"k8s.io/apiserver/pkg/authentication/user"
	"k8s.io/apiserver/pkg/authorization/authorizer"
	"k8s.io/apiserver/pkg/cel/environment"
	"sigs.k8s.io/yaml"
)

// oldest is the oldest supported version of Kubernetes.
const oldest = "1.33"

// compiled returns a policy, compiled as an API server of the oldest version does it.
func compiled(t *testing.T, name string) validating.Validator {
	t.Helper()
	policy := &admissionv1.ValidatingAdmissionPolicy{}
	all, err := All()
	if err != nil {
		t.Fatal(err)
	}
	for _, u := range all {
		if u.GetKind() == "ValidatingAdmissionPolicy" && u.GetName() == name {
			if err := runtime.DefaultUnstructuredConverter.FromUnstructured(u.Object, policy); err != nil {
				t.Fatal(err)
			}
		}
	}
	c, err := plugincel.NewCompositedCompiler(environment.MustBaseEnvSet(version.MustParse(oldest)))
	if err != nil {
		t.Fatal(err)
	}
	with := plugincel.OptionalVariableDeclarations{HasAuthorizer: true}
	for _, v := range policy.Spec.Variables {
		c.CompileAndStoreVariable(&validating.Variable{Name: v.Name, Expression: v.Expression}, with, environment.NewExpressions)
	}
	var conditions, matches, messages []plugincel.ExpressionAccessor
	for _, v := range policy.Spec.Validations {
		conditions = append(conditions, &validating.ValidationCondition{Expression: v.Expression, Message: v.Message, Reason: v.Reason})
		var message plugincel.ExpressionAccessor
		if v.MessageExpression != "" {
			message = &validating.MessageExpressionCondition{MessageExpression: v.MessageExpression}
		}
		messages = append(messages, message)
	}
	for i := range policy.Spec.MatchConditions {
		matches = append(matches, (*matchconditions.MatchCondition)(&policy.Spec.MatchConditions[i]))
	}
	compile := func(e []plugincel.ExpressionAccessor, o plugincel.OptionalVariableDeclarations) plugincel.ConditionEvaluator {
		return c.CompileCondition(e, o, environment.NewExpressions)
	}
	return validating.NewValidator(compile(conditions, with), matchconditions.NewMatcher(compile(matches, with), policy.Spec.FailurePolicy, "policy", "validate", name),
		compile(nil, with), compile(messages, plugincel.OptionalVariableDeclarations{}), policy.Spec.FailurePolicy, nil)
}

// rights makes all users operators, and grants more to the controller and the administrator. TestUsers in deploy has developers.
func rights(_ context.Context, a authorizer.Attributes) (authorizer.Decision, string, error) {
	if a.GetVerb() == "update" && a.GetSubresource() == "" {
		return authorizer.DecisionAllow, "", nil
	}
	if a.GetUser().GetName() == "scheduler" && a.GetSubresource() == "status" || a.GetUser().GetName() == "adam" && a.GetVerb() == "override" {
		return authorizer.DecisionAllow, "", nil
	}
	return authorizer.DecisionNoOpinion, "", nil
}

func object(t *testing.T, text string) *unstructured.Unstructured {
	t.Helper()
	if text == "" {
		return nil
	}
	u := &unstructured.Unstructured{}
	if err := yaml.Unmarshal([]byte(text), &u.Object); err != nil {
		t.Fatal(err)
	}
	return u
}

const cleaner = "system:serviceaccount:kube-system:namespace-controller"

// refusal returns why a policy refuses a user's change; empty if it admits the change.
func refusal(t *testing.T, policy, resource, name, before, after string) string {
	t.Helper()
	gvr := schema.GroupVersionResource{Group: "refloat.dev", Version: "v1beta1", Resource: resource}
	operation := admission.Create
	var was, is runtime.Object
	if old := object(t, before); old != nil {
		operation, was = admission.Update, old
	}
	if now := object(t, after); now != nil {
		is = now
	} else {
		operation = admission.Delete
	}
	namespace := &corev1.Namespace{}
	if name == cleaner {
		namespace.DeletionTimestamp = new(metav1.Now())
	}
	a := admission.NewAttributesRecord(is, was, schema.GroupVersionKind{}, "fleet", "it", gvr, "", operation, nil, false, &user.DefaultInfo{Name: name})
	result := compiled(t, policy).Validate(t.Context(), gvr, &admission.VersionedAttributes{Attributes: a, VersionedObject: is, VersionedOldObject: was}, nil, namespace, 1e9, authorizer.AuthorizerFunc(rights))
	message := ""
	for _, d := range result.Decisions {
		if d.Action != validating.ActionAdmit {
			message += d.Message + "; "
		}
	}
	return message
}

// TestPolicies evaluates the policies as an API server does.
func TestPolicies(t *testing.T) {
	const (
		by       = "metadata: {annotations: {refloat.dev/changed-by: %}}\n"
		guarded  = "spec: {teardown: {policy: NeedsApproval}}"
		allowed  = "spec: {teardown: {policy: Allowed}}"
		adas     = "metadata: {annotations: {refloat.dev/changed-by: ada}}\n"
		override = "spec: {planRef: {name: dev}, overrides: [Holds], "
		one, all = "spec: {planRef: {name: dev}, reason: audit}", "spec: {reason: audit}"
	)
	named := func(user string) string { return strings.ReplaceAll(by, "%", user) }
	restored := named("root, refloat.dev/earlier-authors: ada")
	for name, c := range map[string]struct{ policy, resource, user, was, is, says string }{
		"snooze by an annotation":         {"refloat-changed-by", "recoveryplans", "ada", "", named("ada, refloat.dev/snooze-until: later") + allowed, "snooze-until has no effect"},
		"own name":                        {"refloat-run-requester", "recoveryruns", "ada", "", "spec: {requestedBy: ada}", ""},
		"another's name":                  {"refloat-run-requester", "recoveryruns", "ada", "", "spec: {requestedBy: bob}", "must be the user who creates the run, ada"},
		"in a schedule's name":            {"refloat-run-requester", "recoveryruns", "ada", "", "spec: {requestedBy: ada, schedule: {authors: [bob]}}", "only the controller can set spec.schedule"},
		"a repetition":                    {"refloat-run-requester", "recoveryruns", "scheduler", "", "spec: {requestedBy: ada, skipped: {message: broken}}", ""},
		"a forged repetition":             {"refloat-run-requester", "recoveryruns", "ada", "", "spec: {requestedBy: bob, skipped: {message: broken}}", "only the controller can set"},
		"by a schedule":                   {"refloat-run-requester", "recoveryruns", "scheduler", "", "spec: {requestedBy: scheduler, schedule: {authors: [bob]}}", ""},
		"approval in another's name":      {"refloat-approver", "runapprovals", "ada", "", "spec: {approvedBy: bob}", "must be the user who creates the approval, ada"},
		"override":                        {"refloat-overrides", "recoveryruns", "adam", "", override + "requestedBy: adam, reason: late}", ""},
		"override without a name":         {"refloat-overrides", "recoveryruns", "adam", "", override + "reason: late}", "needs spec.requestedBy: adam"},
		"override without a reason":       {"refloat-overrides", "recoveryruns", "adam", "", override + "requestedBy: adam, reason: ' '}", "needs spec.reason"},
		"override without the right":      {"refloat-overrides", "recoveryruns", "ada", "", override + "requestedBy: ada, reason: late}", "needs the verb override"},
		"no override":                     {"refloat-overrides", "recoveryruns", "ada", "", "spec: {planRef: {name: dev}}", ""},
		"hold of a plan":                  {"refloat-holds", "holds", "ada", "", adas + one, ""},
		"hold in another's name":          {"refloat-holds", "holds", "bob", "", adas + one, "must be the user who creates the hold: bob"},
		"hold of another, deleted":        {"refloat-holds", "holds", "bob", adas + one, "", "the hold of another user"},
		"hold of another, with right":     {"refloat-holds", "holds", "adam", adas + one, "", ""},
		"hold of a plan, deleted":         {"refloat-holds", "holds", "ada", adas + one, "", ""},
		"hold of all plans":               {"refloat-holds", "holds", "ada", "", all, "ada cannot create, change or delete a hold without spec.planRef"},
		"hold of all plans, with right":   {"refloat-holds", "holds", "adam", "", all, ""},
		"hold of all plans, narrowed":     {"refloat-holds", "holds", "ada", all, one, "needs the verb override"},
		"hold of a plan, widened":         {"refloat-holds", "holds", "ada", one, all, "needs the verb override"},
		"hold of all plans, as it was":    {"refloat-holds", "holds", "ada", all, "metadata: {labels: {a: b}}\n" + all, ""},
		"hold of all plans, deleted":      {"refloat-holds", "holds", "ada", all, "", "needs the verb override"},
		"hold deleted with its namespace": {"refloat-holds", "holds", cleaner, all, "", ""},
		"schedule, signed":                {"refloat-changed-by", "recoveryschedules", "ada", "", named("ada") + "spec: {suspend: true}", ""},
		"schedule, unsigned":              {"refloat-changed-by", "recoveryschedules", "ada", "", "metadata: {}\nspec: {suspend: true}", ""},
		"schedule, signed by another":     {"refloat-changed-by", "recoveryschedules", "ada", "", named("bob") + "spec: {suspend: true}", "must be the user who makes this change: ada. Set it in metadata.annotations"},
		"schedule edited, old name":       {"refloat-changed-by", "recoveryschedules", "ada", named("bob") + "spec: {}", named("bob") + "spec: {suspend: true}", "must be the user"},
		"schedule as it was":              {"refloat-changed-by", "recoveryschedules", "ada", named("bob") + "spec: {}", named("bob") + "spec: {}", ""},
		"schedule, name taken away":       {"refloat-changed-by", "recoveryschedules", "ada", named("bob") + "spec: {}", "metadata: {}\nspec: {}", "must stay as it is"},
		"earlier author stays":            {"refloat-changed-by", "recoveryplans", "ada", restored + guarded, restored + guarded, ""},
		"earlier author leaves":           {"refloat-changed-by", "recoveryplans", "ada", restored + guarded, named("root") + guarded, "to change the annotation refloat.dev/earlier-authors"},
		"earlier author signs again":      {"refloat-changed-by", "recoveryplans", "ada", restored + guarded, named("ada") + guarded, ""},
		"earlier author is released":      {"refloat-changed-by", "recoveryschedules", "root", restored + "spec: {}", named("root") + "spec: {}", ""},
		"plan without approval":           {"refloat-changed-by", "recoveryplans", "ada", "", "metadata: {}\n" + allowed, ""},
		"plan with approval":              {"refloat-changed-by", "recoveryplans", "ada", "", "metadata: {}\n" + guarded, "must be the user"},
		"plan with approval, signed":      {"refloat-changed-by", "recoveryplans", "ada", "", named("ada") + guarded, ""},
		"plan weakened without a name":    {"refloat-changed-by", "recoveryplans", "ada", named("bob") + guarded, "metadata: {}\n" + allowed, "must be the user"},
		"plan, with something else new":   {"refloat-changed-by", "recoveryplans", "ada", named("bob") + guarded, named("bob") + guarded + "\nother: true", ""},
		"plan weakened in another's name": {"refloat-changed-by", "recoveryplans", "ada", named("bob") + guarded, named("bob") + allowed, "must be the user"},
	} {
		t.Run(name, func(t *testing.T) {
			message := refusal(t, c.policy, c.resource, c.user, c.was, c.is)
			if !strings.Contains(message, c.says) || c.says == "" && message != "" {
				t.Errorf("it says %q, want %q", message, c.says)
			}
		})
	}
}

// TestPromotedBy checks that the author of spec.teardown and the user who promotes are named
// independently. Bob makes each change.
func TestPromotedBy(t *testing.T) {
	const (
		guarded, allowed = "NeedsApproval", "Allowed"
		none, branch     = "promotedFrom: {plan: qa}", "ref: {branch: main}"
		a, b             = none + ", ref: {commit: a}", none + ", ref: {commit: b}"
		sign, stay       = "promoted-by must be the user who makes this change: bob", "promoted-by must stay as it is"
	)
	plan := func(changedBy, promotedBy, policy, source string) string {
		annotations := "refloat.dev/changed-by: " + changedBy
		if promotedBy != "" {
			annotations += ", refloat.dev/promoted-by: " + promotedBy
		}
		return "{metadata: {annotations: {" + annotations + "}}, spec: {teardown: {policy: " + policy + "}, source: {" + source + "}}}"
	}
	was, unnamed := plan("ada", "lin", guarded, a), plan("ada", "", guarded, a)
	for name, c := range map[string]struct{ was, is, says string }{
		"promoted":                    {was, plan("ada", "bob", guarded, b), ""},
		"promoted under the old name": {was, plan("bob", "lin", guarded, b), sign},
		"promoted without a name":     {was, plan("bob", "", guarded, b), sign},
		"promoted, author removed":    {was, plan("''", "bob", guarded, b), "changed-by must stay as it is"},
		"promotedFrom removed":        {was, plan("ada", "lin", guarded, "ref: {commit: a}"), sign},
		"promotedFrom added":          {plan("ada", "", guarded, branch), unnamed, sign},
		"rules changed":               {was, plan("bob", "lin", allowed, a), ""},
		"rules changed, name removed": {was, plan("bob", "", allowed, a), stay},
		"name removed":                {was, unnamed, stay},
		"name forged":                 {was, plan("ada", "eve", guarded, a), stay},
		"applied from Git afterward":  {was, plan("ada", "bob", guarded, a), ""},
		"created with a commit":       {"", plan("bob", "bob", guarded, a), ""},
		"created without a name":      {"", plan("bob", "", guarded, a), sign},
		"created without a commit":    {"", plan("bob", "", guarded, none), ""},
		"created in another's name":   {"", plan("bob", "lin", guarded, none), stay},
		"first promotion":             {plan("ada", "", guarded, none), unnamed, sign},
		"from before an upgrade":      {unnamed, plan("bob", "", allowed, a), ""},
		"no approval, no name":        {plan("ada", "", allowed, a), plan("ada", "", allowed, b), ""},
		"commit without promotedFrom": {plan("ada", "", guarded, "ref: {commit: a}"), plan("ada", "", guarded, "ref: {commit: b}"), ""},
	} {
		if message := refusal(t, "refloat-changed-by", "recoveryplans", "bob", c.was, c.is); !strings.Contains(message, c.says) || c.says == "" && message != "" {
			t.Errorf("%s: it says %q, want %q", name, message, c.says)
		}
	}
}
