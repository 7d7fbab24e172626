package manifests

import (
	"errors"
	"fmt"
)

// ErrTemporary matches, with errors.Is, an UnreachableError after which a retry may succeed. For a
// Git repository that is every one; for other servers only NoAnswer.
var ErrTemporary = errors.New("a retry may succeed")

// Why is the reason why a remote could not be read.
type Why string

const (
	// NoAnswer means that there is no route, name, connection or timely response, or that the
	// server is out of order.
	NoAnswer Why = "NoAnswer"
	// NotGit means that the server is not a Git server.
	NotGit Why = "NotGit"
	// Denied means that the credentials are wrong or missing.
	Denied Why = "Denied"
	// Blocked means that Refloat does not connect to the address. See package httpclient.
	Blocked Why = "Blocked"
	// NotTrusted means that the TLS certificate is not valid.
	NotTrusted Why = "NotTrusted"
	// UnknownHost means that known_hosts does not confirm the ssh host key.
	UnknownHost Why = "UnknownHost"
	// Absent means that the repository does not exist or that the credentials have no access to it.
	Absent Why = "Absent"
)

// UnreachableError means that a Git repository, a chart repository or a registry could not be read.
// A mirror may work.
type UnreachableError struct {
	// Server is the kind of server in messages, such as "chart repository"; empty for Git.
	Server string
	// URL and Reason contain no credentials.
	URL, Reason string
	Why         Why
}

// Git reports whether the remote is a Git repository.
func (e *UnreachableError) Git() bool { return e.Server == "" }

// Silent reports whether no server of that kind responded. Only then may an older fetched commit be used.
func (e *UnreachableError) Silent() bool { return e.Why == NoAnswer || e.Why == NotGit }

// Is supports ErrTemporary.
func (e *UnreachableError) Is(target error) bool {
	return target == ErrTemporary && (e.Git() || e.Why == NoAnswer)
}

// Error implements error.
func (e *UnreachableError) Error() string {
	next := map[Why]string{
		NoAnswer: "; check the address and the network",
		NotGit:   "; check the address",
		Denied:   "; check the credentials",
		Absent:   "; check the address, and whether the credentials can read it",
	}[e.Why]
	switch {
	case e.Git():
		return fmt.Sprintf("repository %s cannot be read: %s%s", e.URL, e.Reason, next)
	case e.Why == Denied:
		return fmt.Sprintf("%s %s answered %s", e.Server, e.URL, e.Reason)
	}
	return fmt.Sprintf("%s %s cannot be read: %s%s, or use a mirror (spec.dependencyMirrors of a RecoveryPlan, or --mirror)",
		e.Server, e.URL, e.Reason, next)
}
