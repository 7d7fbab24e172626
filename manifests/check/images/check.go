package images

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"

	"oras.land/oras-go/v2/registry/remote/auth"

	"github.com/refloat-dev/refloat/manifests/kinds/retired"
)

// Status says whether a node could pull an image.
type Status string

// The statuses of an image.
const (
	Available     Status = "ok"
	Skipped       Status = "skipped" // no node pulls this name
	Offline       Status = "offline" // no server was asked, because of Query.Offline
	InvalidName   Status = "invalid-name"
	NotFound      Status = "not-found"
	NoAccess      Status = "no-access"
	WrongPlatform Status = "wrong-platform"
	NoAnswer      Status = "no-answer"
	NotChecked    Status = "not-checked"
)

// Unknown reports whether the check could not decide.
func (s Status) Unknown() bool { return s == NoAnswer || s == NotChecked }

// Failed reports whether the image cannot be pulled.
func (s Status) Failed() bool {
	return s == InvalidName || s == NotFound || s == NoAccess || s == WrongPlatform
}

// Result is the outcome of a check.
type Result struct {
	Status Status `json:"status"`
	// Digest is that of the manifest or index that the name refers to; empty if it is unknown.
	Digest string `json:"digest,omitempty"`
	// Reason explains the status. It contains no credentials and no text of a registry.
	Reason string `json:"reason,omitempty"`
}

// Image is an image with the uses that have the same result.
type Image struct {
	// Name is the name as it is written.
	Name     string `json:"name"`
	Platform string `json:"platform"`
	Result
	// Retired is what the table of retired sources says about an image that cannot be pulled.
	Retired string `json:"retired,omitempty"`
	UsedBy  []Use  `json:"usedBy"`
}

// Explain sets Retired for the images that a registry lacks or refuses, or that got no answer.
func Explain(all []Image) {
	for i := range all {
		if s := all[i].Status; s != NotFound && s != NoAccess && s != NoAnswer {
			continue
		}
		if row, ok := retired.Builtin().Image(all[i].Name); ok {
			all[i].Retired = row.Summary() + ". " + row.Advice()
		}
	}
}

const (
	dockerHub = "docker.io"
	// mostRegistries and perServer limit the concurrent requests. perServer is for all callers together.
	mostRegistries = 16
	perServer      = 8
)

// merged sorts the images and joins those that differ only in their uses.
func merged(all []Image) []Image {
	compare := func(a, b Image) int {
		return cmp.Or(
			cmp.Compare(a.Name, b.Name),
			cmp.Compare(a.Platform, b.Platform),
			cmp.Compare(a.Status, b.Status),
			cmp.Compare(a.Reason, b.Reason),
		)
	}
	slices.SortStableFunc(all, compare)
	out := []Image{}
	for _, image := range all {
		if last := len(out) - 1; last >= 0 && compare(out[last], image) == 0 {
			out[last].UsedBy = append(out[last].UsedBy, image.UsedBy...)
		} else {
			out = append(out, image)
		}
	}
	return out
}

// server is a registry or a mirror.
type server struct {
	host              string
	plainHTTP, mirror bool
	// ca, certificate and key are PEM texts for a mirror that needs them.
	ca, certificate, key string
}

// question is what a node would ask a server. Uses with the same question share the answer.
type question struct {
	server
	// registry is the host in the name of the image, and version its digest or tag.
	registry, repository, version string
	credentials                   [mostCredentials]auth.Credential
}

// withoutAsking returns the result of a use that needs no registry.
func withoutAsking(u Use) (Result, bool) {
	err := CheckName(u.Image)
	switch {
	case u.Replaced != "":
		return Result{Status: Skipped, Reason: u.Replaced}, true
	case u.Caveat != "":
		return Result{Status: NotChecked, Reason: u.Caveat}, true
	case err != nil:
		return Result{Status: InvalidName, Reason: fmt.Sprintf("the name %v", err)}, true
	case u.Preloaded():
		return Result{Status: Skipped, Reason: "the pull policy is Never, so the nodes must have the image"}, true
	}
	return Result{}, false
}

// ofACloud matches the registries that nodes usually read with their own identity.
var ofACloud = regexp.MustCompile(`\.dkr\.ecr[.-].*\.amazonaws\.com(\.cn)?$|\.azurecr\.(io|cn|us)$|(^|\.)gcr\.io$|\.pkg\.dev$`)

// weighed returns NotChecked for a refusal if a node may have credentials that the check lacked.
// Some registries answer "not found" for private images.
func weighed(r Result, q question, unread string) Result {
	anonymous := q.credentials[0] == auth.EmptyCredential
	switch {
	case unread != "" && (r.Status == NoAccess || r.Status == NotFound && anonymous):
		return Result{Status: NotChecked, Reason: r.Reason + ", and the content of pull " + unread + " is unknown"}
	case r.Status == NoAccess && anonymous && !q.mirror && ofACloud.MatchString(q.registry):
		return Result{Status: NotChecked, Reason: r.Reason + ", but nodes in its cloud may have access"}
	}
	return r
}
