// Package examples gives refloat demo its default input, so that a released program needs no clone.
package examples

import "embed"

// Files has the directory shop. Its manifests expect Files to be the directory Dir of a repository.
//
//go:embed shop
var Files embed.FS

const (
	// Dir is the place of Files in a repository.
	Dir = "examples"
	// ShopDev is the entry point of the shop's development cluster in that repository.
	ShopDev = Dir + "/shop/clusters/dev"
)
