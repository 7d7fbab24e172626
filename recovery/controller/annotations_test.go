package controller

import (
	"fmt"
	"strings"
	"testing"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
)

// TestMalformedAnnotations writes invalid marks to a Cluster, before a run and during it. The run
// ends as usual, and the controller does not loop.
func TestMalformedAnnotations(t *testing.T) {
	for _, key := range []string{keys.AnnotationEpoch, keys.AnnotationActiveEpoch, keys.AnnotationActive} {
		for _, value := range []string{"", "x", "-1", "1000", "9223372036854775807", "9223372036854775808", strings.Repeat("9", 10_000)} {
			for _, midway := range []bool{false, true} {
				t.Run(fmt.Sprintf("%s=%.20s midway=%t", key, value, midway), func(t *testing.T) {
					t.Parallel()
					var w *world
					if midway {
						w = recorded(t, nil) // with the mark of the run on the Cluster
					} else {
						w = newWorld(t)
						w.plan(nil)
						w.existing(earlier)
						w.requestRun("run", v1beta1.OperationTeardown)
					}
					w.edit("dev", func(c *clusterv1.Cluster) { c.Annotations[key] = value })
					w.succeeds("run")
				})
			}
		}
	}
}
