package management

import (
	"strings"
	"testing"
)

// TestRequiredApproval checks the options of the controller.
func TestRequiredApproval(t *testing.T) {
	for name, test := range map[string]struct {
		options  approvalOptions
		required bool
		says     string
	}{
		"nothing":          {approvalOptions{}, false, ""},
		"approval":         {approvalOptions{required: true}, true, ""},
		"with accounts":    {approvalOptions{required: true, accounts: []string{"flux-system/kustomize-controller"}}, true, ""},
		"accounts alone":   {approvalOptions{accounts: []string{"ci/bot"}}, false, "needs --require-approval"},
		"not an account":   {approvalOptions{required: true, accounts: []string{"bot"}}, false, "is not NAMESPACE/NAME"},
		"a user's account": {approvalOptions{required: true, accounts: []string{"system:serviceaccount:ci:bot"}}, false, "is not NAMESPACE/NAME"},
	} {
		demand, err := test.options.demand()
		if (demand != nil) != test.required || (err == nil) != (test.says == "") || err != nil && !strings.Contains(err.Error(), test.says) {
			t.Errorf("%s: %+v, %v", name, demand, err)
		}
	}
}
