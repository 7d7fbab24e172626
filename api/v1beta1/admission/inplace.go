package admission

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// names are the policies that check who requests, approves and holds runs. Each has a binding of the
// same name.
var names = []string{"refloat-run-requester", "refloat-approver", "refloat-changed-by", "refloat-overrides", "refloat-holds"}

// decoded returns the shipped policies, which must not be changed. A run that waits for an approval
// compares them at every observation.
var decoded = sync.OnceValues(All)

// Unproven returns why the user names in a run and its approvals cannot be trusted, or "" if they
// can. They cannot if a policy or its binding is missing, differs from the shipped one, or was
// installed after the run was created. Approvals are always younger than their run. Pass a zero
// time for a run that does not exist yet.
func Unproven(ctx context.Context, installed client.Reader, created time.Time) (string, error) {
	return unproven(ctx, installed, created, "run", names...)
}

// UnprovenRequest is Unproven for the user and the groups in a PlanRequest.
func UnprovenRequest(ctx context.Context, installed client.Reader, created time.Time) (string, error) {
	return unproven(ctx, installed, created, "request", "refloat-requests")
}

func unproven(ctx context.Context, installed client.Reader, created time.Time, what string, names ...string) (string, error) {
	shipped, err := decoded()
	if err != nil {
		return "", err
	}
	for _, u := range shipped {
		if !slices.Contains(names, u.GetName()) {
			continue
		}
		since, why, err := compare(ctx, installed, u)
		if err != nil {
			return "", fmt.Errorf("read %s %s: %w", u.GetKind(), u.GetName(), err)
		}
		if why != "" {
			return fmt.Sprintf("%s %s %s; reinstall it, see docs/start/installing.md", u.GetKind(), u.GetName(), why), nil
		}
		if !created.IsZero() && created.Before(since) {
			return fmt.Sprintf("%s %s was installed after the %s was created, so the user of the %[3]s was not checked; start another %[3]s",
				u.GetKind(), u.GetName(), what), nil
		}
	}
	return "", nil
}

// compare returns how an installed policy or binding differs from the shipped one, and when it was
// created.
func compare(ctx context.Context, installed client.Reader, shipped *unstructured.Unstructured) (since time.Time, why string, err error) {
	if shipped.GetKind() == "ValidatingAdmissionPolicy" {
		want, have := &admissionv1.ValidatingAdmissionPolicy{}, &admissionv1.ValidatingAdmissionPolicy{}
		why, err = differs(ctx, installed, shipped, want, have, func() bool { return !same(defaulted(want.Spec), defaulted(have.Spec)) })
		return have.CreationTimestamp.Time, why, err
	}
	want, have := &admissionv1.ValidatingAdmissionPolicyBinding{}, &admissionv1.ValidatingAdmissionPolicyBinding{}
	why, err = differs(ctx, installed, shipped, want, have, func() bool { return !same(want.Spec, have.Spec) })
	return have.CreationTimestamp.Time, why, err
}

var same = equality.Semantic.DeepEqual

// differs returns how the installed object differs from the shipped one, or "".
func differs(
	ctx context.Context,
	installed client.Reader,
	shipped *unstructured.Unstructured,
	want, have client.Object,
	changed func() bool,
) (string, error) {
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(shipped.Object, want); err != nil {
		return "", err
	}
	err := installed.Get(ctx, client.ObjectKeyFromObject(shipped), have)
	switch {
	case apierrors.IsNotFound(err):
		return "is missing", nil
	case apierrors.IsForbidden(err):
		return "cannot be read by the controller", nil
	case err != nil:
		return "", err
	case have.GetDeletionTimestamp() != nil:
		return "is being deleted", nil
	case changed():
		return "differs from the one of this version", nil
	}
	return "", nil
}

// defaulted returns a spec with the defaults that the API server sets.
func defaulted(spec admissionv1.ValidatingAdmissionPolicySpec) admissionv1.ValidatingAdmissionPolicySpec {
	m := spec.MatchConstraints.DeepCopy()
	if m == nil {
		return spec
	}
	if m.MatchPolicy == nil {
		m.MatchPolicy = new(admissionv1.Equivalent)
	}
	if m.NamespaceSelector == nil {
		m.NamespaceSelector = &metav1.LabelSelector{}
	}
	if m.ObjectSelector == nil {
		m.ObjectSelector = &metav1.LabelSelector{}
	}
	for i := range m.ResourceRules {
		if m.ResourceRules[i].Scope == nil {
			m.ResourceRules[i].Scope = new(admissionv1.AllScopes)
		}
	}
	spec.MatchConstraints = m
	return spec
}
