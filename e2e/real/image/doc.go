// Package image tests the image and the chart of a release: Helm installs the controller in a cluster with real
// containers, and that controller rebuilds another cluster. Run it with make test-real SUITE=image.
package image
