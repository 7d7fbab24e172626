// Package helm renders Helm charts from the repository and from chart repositories (HTTP or OCI) to
// Kubernetes objects.
//
// Helm's own engine renders the templates in a child process. No other program is executed and no
// cluster is contacted: the caller sets what lookup finds, and the capabilities. If a chart
// needs something that is unknown here, there is a warning. A chart can read only its own files.
// References from a schema or a template to other locations load nothing.
//
// Charts are untrusted code. Limits bound the time, memory, recursion and output of a rendering,
// and the size of downloads. Downloads are identified by their digest, so that a run can request
// exactly the same chart again.
//
//	Fetch, FromFS   a reference or a directory       -> a Chart
//	Values          files, inline, parameters        -> one map, in Helm's order
//	Engine          a Chart, values, capabilities    -> objects with rules, and what was left out
package helm
