// Package verify compares rendered objects with a live cluster. It finds rendered objects that
// are missing, changed or unhealthy, and live objects that are not in the repository.
//
// The API server compares the fields, because only it knows defaults, conversions and how lists
// are merged. For this, Refloat sends the object as a dry run and compares the result with the
// live object. This is too slow for every object of a large repository. So Refloat first checks
// the values and managedFields locally (see proof.go), which often proves that nothing would
// change. Only the other objects need a dry run.
//
// An error never counts as a match. It ends the verification or marks the object as changed
// with the detail "it could not be compared".
package verify
