package schedules

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/internal/text"
)

// RunName returns the name of the run for a scheduled time. The name is the lock that allows only
// one run per attempt: the API server accepts it once.
func RunName(schedule types.UID, plan string, due Due, attempt int32) string {
	const maxPrefix = 180 // leaves room for the suffixes of the run and of its objects
	n := due.Nominal
	sum := sha256.Sum256(fmt.Appendf(nil, "%s/%s/%s/%s/%d", schedule, plan, due.Operation, n, attempt))
	return fmt.Sprintf("%s-%s-%04d%02d%02dt%02d%02d-%s", text.NamePrefix(plan, maxPrefix), strings.ToLower(string(due.Operation)),
		n.Year, n.Month, n.Day, n.Hour, n.Minute, hex.EncodeToString(sum[:4]))
}
