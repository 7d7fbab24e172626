// Package data has the tests in which rows must come back: with Velero and its node agent, and with
// CloudNativePG and its Barman Cloud plugin. They need root. Run them with
// "make test-real SUITE=data".
//
// Each test has its own sandbox with real containers, S3 server and repository, and runs bin/refloat.
// The images have the programs of the modules in programs, and PostgreSQL and Barman of this machine.
// They are kept in refloat/test-data in the user's cache. The manifests of the programs are added to
// testdata/repository from the module cache.
//
// With KEEP=1, a test prints how to reach its sandbox when it ends, and waits for Ctrl-C.
// "KEEP=velero,postgres make test-real SUITE=data RUN=TestKeep" starts one without a cluster. REFLOAT_TEST_PROGRAM
// names another refloat to test.
package data
