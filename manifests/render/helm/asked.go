package helm

import (
	"bytes"
	"errors"
	"slices"
	"strings"
	"sync"

	"helm.sh/helm/v4/pkg/chart/common"
	helmchart "helm.sh/helm/v4/pkg/chart/v2"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/render"
)

// Asked is what the templates of one rendering have read of Request.APIVersions.
type Asked struct {
	// Given is the list that the rendering had.
	Given []string
	// Names are the arguments of .Capabilities.APIVersions.Has.
	Names []string
	// All is true if the templates may have read the list in another way.
	All bool
}

// Holds reports whether the templates would get the same answers with another Request.APIVersions.
func (a Asked) Holds(versions []string) bool {
	if a.All {
		return slices.Equal(a.Given, versions)
	}
	differs := func(name string) bool { return slices.Contains(a.Given, name) != slices.Contains(versions, name) }
	return !slices.ContainsFunc(a.Names, differs)
}

// observedCapabilities stands in for .Capabilities as long as templates only call Has.
type observedCapabilities struct {
	*common.Capabilities
	APIVersions observedVersions
}

// observedVersions is no list, so a template that takes it for one fails or calls OnRead. Its fields are exported,
// because the function deepCopy of templates would lose them otherwise.
type observedVersions struct {
	OnHas  func(name string) bool
	OnRead func()
}

// Has is the method of Helm's VersionSet.
func (v observedVersions) Has(name string) bool { return v.OnHas(name) }

// String notices that a template prints the list.
func (v observedVersions) String() string {
	v.OnRead()
	return ""
}

// MarshalJSON notices that a template encodes the list.
func (v observedVersions) MarshalJSON() ([]byte, error) {
	v.OnRead()
	return nil, errors.ErrUnsupported
}

// withOwnVersions returns .Capabilities with the API versions of the chart's own CRDs. Unless asked.All is set, it
// records the questions of the templates, and parses only those CRDs that could answer one. They can have megabytes.
func withOwnVersions(caps *common.Capabilities, crds []helmchart.CRD, asked *Asked) any {
	var versionsOf []func() []string
	for _, crd := range crds {
		versionsOf = append(versionsOf, sync.OnceValue(func() []string {
			// The error is reported when the file is rendered.
			objects, _, _ := render.Documents("", crd.Filename, crd.File.Data, render.DocumentOptions{LastKeyWins: true})
			return APIVersionsOf(objects)
		}))
	}
	if asked.All {
		for _, versions := range versionsOf {
			caps.APIVersions = append(caps.APIVersions, versions()...)
		}
		caps.APIVersions = text.Distinct(caps.APIVersions)
		return caps
	}
	has := func(name string) bool {
		if !slices.Contains(asked.Names, name) {
			asked.Names = append(asked.Names, name)
		}
		if caps.APIVersions.Has(name) {
			return true
		}
		group, _, _ := strings.Cut(name, "/")
		for i, crd := range crds {
			if strings.Contains(group, ".") && bytes.Contains(crd.File.Data, []byte(group)) && slices.Contains(versionsOf[i](), name) {
				return true
			}
		}
		return false
	}
	return observedCapabilities{caps, observedVersions{OnHas: has, OnRead: func() { asked.All = true }}}
}
