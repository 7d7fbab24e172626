package gates

import (
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

func TestRepeatedAfterRestore(t *testing.T) {
	t.Parallel()
	const flux = "labels: {kustomize.toolkit.fluxcd.io/name: fleet}"
	plan := &v1beta1.RecoveryPlan{}
	plan.UID = "new"
	for written, refused := range map[string]bool{
		`metadata: {` + flux + `}`: true,
		`metadata: {annotations: {argocd.argoproj.io/tracking-id: "fleet:x"}}`:                   true,
		`metadata: {managedFields: [{manager: argocd-controller, operation: Update}]}`:           true,
		`metadata: {annotations: {meta.helm.sh/release-name: fleet}}`:                            true,
		`metadata: {annotations: {kubectl.kubernetes.io/last-applied-configuration: "{}"}}`:      true,
		`metadata: {managedFields: [{manager: Terraform, operation: Apply}]}`:                    true,
		`metadata: {` + flux + `, annotations: {refloat.dev/after-restore: of-an-earlier-plan}}`: true,
		`metadata: {` + flux + `, annotations: {refloat.dev/after-restore: new}}`:                false,
		`metadata: {managedFields: [{manager: kubectl-create, operation: Update}]}`:              false,
		`metadata: {managedFields: [{manager: refloat, operation: Apply, subresource: status}]}`: false,
		`{metadata: {` + flux + `}, spec: {schedule: {name: nights}}}`:                           false,
	} {
		run := &v1beta1.RecoveryRun{}
		if err := yaml.UnmarshalStrict([]byte(written), run); err != nil {
			t.Fatal(err)
		}
		fault := RepeatedAfterRestore(recovery.Observation{Run: run, Plan: plan, Restored: true})
		if (fault != nil) != refused || refused && !strings.HasSuffix(fault.Message, "refloat.dev/after-restore: new") {
			t.Errorf("%s: %v", written, fault)
		}
		if fault := RepeatedAfterRestore(recovery.Observation{Run: run, Plan: plan}); fault != nil {
			t.Errorf("%s, without a restore: %v", written, fault)
		}
	}
}
