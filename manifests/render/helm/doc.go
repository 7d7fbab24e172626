// Package helm renders Helm charts to Kubernetes objects. Package chart reads them.
//
// Helm's own engine renders the templates in a child process. No other program is executed and no
// cluster is contacted: the caller sets what lookup finds, and the capabilities. If a chart
// needs something that is unknown here, there is a warning. A chart can read only its own files.
// References from a schema or a template to other locations load nothing.
//
// Charts are untrusted code, so the time, memory, recursion and output of a rendering are limited.
package helm
