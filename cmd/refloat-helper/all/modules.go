//go:build modules

package all

// k8s.io/kubernetes requires these modules at v0.0.0, which does not exist, so that 'go list -m all'
// fails unless go.mod names a real version. These imports are never compiled. They stop
// 'go mod tidy' from removing those lines. A replace or exclude directive would break 'go install'.
import (
	_ "k8s.io/cloud-provider/names"
	_ "k8s.io/csi-translation-lib"
	_ "k8s.io/dynamic-resource-allocation"
	_ "k8s.io/externaljwt/apis/v1"
	_ "k8s.io/kube-controller-manager"
	_ "k8s.io/kube-proxy"
	_ "k8s.io/kube-scheduler"
	_ "k8s.io/metrics"
	_ "k8s.io/mount-utils"
	_ "k8s.io/sample-apiserver/pkg/apis/wardle"
)
