// Package sops decrypts documents that were encrypted with SOPS.
//
// The caller passes the keys as bytes from the bootstrap Secrets of a plan: age identities and
// OpenPGP private keys. The package does not use files, environment variables, agents, programs or
// cloud services. For a document that is encrypted only for a key in a cloud, the error names the
// key.
//
// The library of SOPS comes with the clients of every cloud. So package opener uses it in
// refloat-helper, and this package knows only keys, formats and errors.
//
// The package follows the rules of Flux, so that a repository means the same to both:
//
//   - Objects are decrypted after the build (Object). A build may change an object, which
//     invalidates its message authentication code, so the code is not checked. Each value is
//     authenticated together with its location.
//   - An object has no comments. If comments select its encrypted values, every value that has the
//     encrypted form is decrypted.
//   - Values of a Secret that are SOPS documents themselves are decrypted too.
//   - Files that a kustomization reads, such as the sources of a Secret generator, are decrypted
//     before the build (File). They are unchanged, so their code is checked. Here Refloat is
//     stricter than Flux.
//
// Errors name keys by their public part and values by their location. They never contain secret
// content.
package sops

const (
	// maxBytes limits the size of one encrypted document.
	maxBytes = 10 << 20
	// maxKeyFile limits the size of a file with private keys.
	maxKeyFile = 1 << 20
)
