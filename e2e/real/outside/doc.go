// Package outside rebuilds clusters in a world that remembers the last one: with the AWS provider of Cluster API on
// the emulator moto, with external-dns, and with Vault. "make test-real SUITE=outside" installs and runs all of it. The tests need
// root, because they run in a network namespace that has only loopback. So no request can reach a real cloud.
package outside
