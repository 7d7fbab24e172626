package detect

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/internal/text"
)

// RunName returns the name of the run for an attempt at an outage. The name is the lock that allows
// only one run per attempt: the API server accepts it once.
func RunName(policy, cluster types.UID, plan string, since time.Time, attempt int32) string {
	sum := sha256.Sum256(fmt.Appendf(nil, "%s/%s/%s/%d/%d", policy, cluster, plan, since.UnixMicro(), attempt))
	const enough = 180
	return fmt.Sprintf("%s-outage-%s-%s", text.NamePrefix(plan, enough), since.UTC().Format("20060102t150405"), hex.EncodeToString(sum[:4]))
}
