package manifests

// FetchError means that a chart could not be fetched from the address in the manifests.
type FetchError struct {
	// URL is the chart repository, without credentials.
	URL string
	// Hint says what is known about the address. It can be empty.
	Hint string
	Err  error
}

// Error implements error.
func (e *FetchError) Error() string {
	if e.Hint == "" {
		return e.Err.Error()
	}
	return e.Err.Error() + ". " + e.Hint
}

// Unwrap returns the cause.
func (e *FetchError) Unwrap() error { return e.Err }
