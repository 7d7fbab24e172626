package capi

import "k8s.io/client-go/rest"

// RightsDigest returns the digest in the annotation of a role's account.
func RightsDigest(role Role) string { return roles[role].digest(role) }

// Unready returns the error of an API server that is not ready.
func Unready(host string, err error) error { return unready(&rest.Config{Host: host}, "/readyz", err) }

// WhyNotReady is whyNotReady.
var WhyNotReady = whyNotReady

var AtWork = atWork
