package capi_test

import (
	"errors"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/refloat-dev/refloat/providers/capi"
)

// TestUnready checks that only failed checks are named.
func TestUnready(t *testing.T) {
	err := capi.Unready("https://192.0.2.1", errors.New(`an error on the server ("[+]ping ok\n[+]log ok\n[-]poststarthook/rbac/bootstrap-roles failed: reason withheld") has prevented the request from succeeding`))
	if got := err.Error(); !strings.HasSuffix(got, "is not ready yet: [-]poststarthook/rbac/bootstrap-roles") {
		t.Error(got)
	}
}

func TestWhyNotReady(t *testing.T) {
	node := &corev1.Node{Status: corev1.NodeStatus{Conditions: []corev1.NodeCondition{
		{Type: corev1.NodeDiskPressure, Message: "enough space"}, {Type: corev1.NodeReady, Reason: "NodeFailed", Message: "containerd\nended"},
	}}}
	node.Name = "a"
	if got := capi.WhyNotReady(node); got != "node a is not Ready: containerd ended" {
		t.Error(got)
	}
}
