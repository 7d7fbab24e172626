// Package software has the tests that rebuild clusters with real software: cert-manager,
// metrics-server, Flux, and an operator that creates its own objects. They need root.
// Run them with "make test-real SUITE=software".
//
// Each test starts an empty cluster with real containers, and gives one path of testdata/repository
// to the production engine. The programs are built from the modules in programs. Their own
// manifests are added to the repository from the module cache, below vendor.
package software
