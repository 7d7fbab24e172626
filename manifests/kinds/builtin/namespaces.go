package builtin

import "slices"

// namespaces exist in every new cluster.
var namespaces = []string{"default", "kube-system", "kube-public", "kube-node-lease"}

// Namespace reports whether every new cluster has a namespace with that name. Other names that
// start with kube- are not special.
func Namespace(name string) bool { return slices.Contains(namespaces, name) }
