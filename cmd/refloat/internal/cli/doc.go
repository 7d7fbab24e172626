// Package cli has what all commands of refloat share: the streams, the global flags, exit codes, output formats,
// and the reading of arguments, files and plans.
package cli
