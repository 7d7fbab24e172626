package images

import (
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/kinds/workload"
)

// Preloaded reports whether the node must already have the image, because it never pulls it.
func (u Use) Preloaded() bool {
	return nested.String(u.part, "imagePullPolicy") == "Never" || nested.String(u.part, "pullPolicy") == "Never"
}

// Login reports whether the pod names a pull Secret, and returns its ServiceAccount, which can name others.
func (u Use) Login() (hasSecret bool, account string) {
	return len(nested.Maps(u.pod, "imagePullSecrets")) > 0, workload.ServiceAccount(u.pod)
}
