// Package chart reads the files of Helm charts: from a directory, from a chart repository, or from an OCI registry. It also
// downloads the layers of other artifacts. Package helm renders a chart.
//
// Charts and servers are untrusted. Limits bound the size of downloads and archives. Downloads are identified by their
// digest, so that a run can request exactly the same chart again.
package chart
