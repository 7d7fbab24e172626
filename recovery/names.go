package recovery

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
)

const (
	// MaxReportName is the maximum length of an object name.
	MaxReportName = 253
	// maxDrillBase leaves room for "-drill-" and six digits. A cluster name has at most 50 bytes.
	maxDrillBase = 50 - len("-drill-") - 6
)

// InventoryName returns the name of the ConfigMap with the facts about a cluster that are too large for its record.
func InventoryName(cluster string) string {
	return text.Bounded("refloat.cluster."+cluster, MaxReportName)
}

// ReportName returns the name of the ConfigMap with a run's report.
func ReportName(run *v1beta1.RecoveryRun) string {
	return text.Bounded(run.Name+"-report", MaxReportName)
}

// FrozenName returns the name of the Secret with chart output that differs with each rendering.
// Every process that takes the run over writes its own.
func FrozenName(run *v1beta1.RecoveryRun, epoch int64) string {
	return text.Bounded(fmt.Sprintf("%s-frozen-%d", run.Name, epoch), MaxReportName)
}

// TargetName returns the name of the Cluster that a run creates: the plan's, or a temporary one for
// a drill, derived from the run's UID.
func TargetName(run *v1beta1.RecoveryRun, cluster string) string {
	if !run.IsDrill() {
		return cluster
	}
	return DrillName(cluster, run.UID)
}

// DrillName returns the temporary name for a copy of a cluster.
func DrillName(cluster string, owner types.UID) string {
	sum := sha256.Sum256([]byte(owner))
	base := cluster
	if len(base) > maxDrillBase {
		base = strings.TrimRight(base[:maxDrillBase], "-")
	}
	return base + "-drill-" + hex.EncodeToString(sum[:3])
}

// Some joins the first names, and says how many more there are.
func Some(names []string) string { return SomeOf(names, ", ") }

// SomeOf is like Some, with another separator.
func SomeOf(names []string, between string) string {
	return text.List(names, 5, between)
}
