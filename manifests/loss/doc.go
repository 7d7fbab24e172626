// Package loss finds out what would be lost if a cluster were deleted now. These are objects,
// fields and volumes that neither the repository, Kubernetes nor the last backup can restore.
//
// It uses the classes of package verify and also checks objects that verify accepts. A derived
// or system object can contain manual changes, and a volume from the repository contains data
// that is not in the repository. If it is uncertain whether something can be restored, it
// counts as lost.
//
// Inspect reads the cluster. Judge only evaluates its input.
package loss
