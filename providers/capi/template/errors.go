package template

import "fmt"

// InputError is an error in the manifests that a user wrote.
type InputError struct {
	// From is the position as file:line, or the path if the error is not in a single object.
	From string
	// Object is kind and name of the wrong object. It is empty if the error is not in a single
	// object.
	Object string
	// Problem is one sentence with the problem and the fix.
	Problem string
}

func (e *InputError) Error() string {
	message := e.Problem
	if e.Object != "" {
		message = e.Object + ": " + message
	}
	if e.From != "" {
		message = e.From + ": " + message
	}
	return message
}

// NameError means that the manifests have a Cluster with another name than expected.
type NameError struct {
	From, Want, Got string
}

func (e *NameError) Error() string {
	return fmt.Sprintf("%s: Cluster %s: the plan's cluster is %s; use that name or ${CLUSTER_NAME}", e.From, e.Got, e.Want)
}
