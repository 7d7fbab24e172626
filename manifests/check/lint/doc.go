// Package lint finds problems in a repository that prevent a new cluster from starting. It does
// not need a cluster. Typical problems are objects that exist only on the old cluster, and an
// apply order that works only if some objects already exist.
//
// The result depends only on the rendered objects. If an object that was not rendered could
// contain a missing one, the finding has a lower severity and names that object. If a known
// controller creates the missing object, there is no finding.
package lint
