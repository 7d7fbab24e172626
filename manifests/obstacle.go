package manifests

import "errors"

// Obstacle is a known reason why a part of a repository cannot be rendered. Errors wrap it with %w,
// so its text is a part of their sentence, and lint chooses the fix by it.
type Obstacle string

// These are the obstacles.
const (
	Offline     Obstacle = "not fetched offline"
	Unsupported Obstacle = "not supported"
	Interrupted Obstacle = "was not reached before the interrupt"
	OtherBranch Obstacle = "not checked out"
	// NoBootstrapSecret follows the name of the missing object.
	NoBootstrapSecret Obstacle = "add it to spec.bootstrapSecrets of a RecoveryPlan or to --bootstrap-file"
	// RemoteBase follows another way to fix the problem. It is for runs and for the command line.
	RemoteBase Obstacle = "or use --allow-remote-bases (for runs, set it on refloat management controller)"
)

func (o Obstacle) Error() string { return string(o) }

// ObstacleOf returns the obstacle that an error wraps, or "".
func ObstacleOf(err error) Obstacle {
	o, _ := errors.AsType[Obstacle](err)
	return o
}

// SkippedError means that a definition is not expanded, or that its source is not fetched.
type SkippedError struct {
	Err error
	// OnPurpose is true if the definition disables itself. Otherwise its objects are missing until Flux
	// or Argo CD creates them.
	OnPurpose bool
	// Cause is the error that Err only quotes, if any. It is not wrapped, because it no longer ends the
	// rendering.
	Cause error
}

func (e *SkippedError) Error() string { return e.Err.Error() }

func (e *SkippedError) Unwrap() error { return e.Err }

// UnfetchedError means that something was not fetched here. A run that applies the manifests may be
// able to fetch it.
type UnfetchedError struct {
	Message string
	// Server is the host that did not answer or refused; "" for another reason.
	Server string
}

func (e *UnfetchedError) Error() string { return e.Message }

// Confined is the error of a part that was not checked, if it can have objects only in some namespaces.
type Confined struct {
	Namespaces []string
	// Charts are the addresses of all that the part installs; nil if that is unknown.
	Charts []string
}

func (*Confined) Error() string { return "is not checked" }
