package engine

import (
	"bytes"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/manifests/drill"
	"github.com/refloat-dev/refloat/recovery/report"
)

// The records of a hand-over have the credentials that a drill removes.
func TestDrillHandsNothingOver(t *testing.T) {
	n := newNight(t)
	n.request.StatePaths = []string{"other"}
	if n.engine.handover(n.render().Pack().Unpack(), Target{}).Rendering == nil {
		t.Error("a rebuild hands nothing over")
	}
	n.request.Drill = &drill.Options{}
	if n.engine.handover(n.render().Pack().Unpack(), Target{}).Rendering != nil {
		t.Error("a drill hands over")
	}
}

func TestUnprovenHandoverIsReported(t *testing.T) {
	const want = "hand-over is not proven: Flux cannot fetch it"
	r := &report.Report{Verification: &report.Verification{UnprovenHandover: "Flux cannot fetch it"}}
	var text bytes.Buffer
	if err := r.WriteText(&text); err != nil || !strings.Contains(text.String(), want) {
		t.Errorf("the report is %q: %v", text.String(), err)
	}
	if verdict := r.Verification.Verdict(); !strings.Contains(verdict, want) {
		t.Errorf("the run says %q", verdict)
	}
}

func TestVolumesAreKnownWithoutData(t *testing.T) {
	n := newNight(t)
	n.own.Commit(map[string]string{"other/claim.yaml": `
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: db, namespace: default}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
`})
	n.request.StatePaths, n.request.Drill = []string{"other"}, &drill.Options{}
	if got := n.render().Pack().Summary().Volumes; len(got) != 1 || got[0] != "default/db" {
		t.Errorf("the volumes are %q", got)
	}
}

// refloat try and refloat demo omit each kind without a CRD, also those of a Flux that is not installed.
func TestAnOverrideMayNameWhatIsOnlyRead(t *testing.T) {
	n := newNight(t)
	n.own.Commit(map[string]string{"other/alert.yaml": `
apiVersion: notification.toolkit.fluxcd.io/v1beta3
kind: Provider
metadata: {name: chat, namespace: default}
spec: {type: generic}
`})
	n.request.StatePaths = []string{"other"}
	n.request.Drill = &drill.Options{Overrides: []drill.Override{{Kind: "Provider", Action: drill.Omit}, {Kind: "Typo", Action: drill.Omit}}}
	warnings := strings.Join(n.render().Pack().Summary().Warnings, "\n")
	if strings.Contains(warnings, "overrides[0]") || !strings.Contains(warnings, "overrides[1] of the plan matches no object") {
		t.Errorf("only the second override matches nothing:\n%s", warnings)
	}
}
