package images

import (
	_ "crypto/sha256" // the parser accepts only digests whose algorithm is linked
	_ "crypto/sha512"
	"errors"
	"regexp"
	"strings"

	"github.com/distribution/reference"
)

var (
	placeholder = regexp.MustCompile(`\$|\{\{|<.*>|%.*%|__[A-Z0-9_]+__`)
	hexadecimal = regexp.MustCompile(`^[a-f0-9]{64}$`)
	// The parser takes a first part with capitals for a host. Without a dot or a port, it is the name of an account.
	capitalAccount = regexp.MustCompile(`^[^/.:]*[A-Z][^/.:]*/`)
)

// CheckName returns an error if the kubelet refuses the name of an image, or would take an account for a registry. It uses
// the kubelet's parser. The error continues a sentence about the name and does not quote it.
func CheckName(name string) error {
	if valid(name) {
		return nil
	}
	beforeDigest, _, hasDigest := strings.Cut(name, "@")
	switch {
	case strings.TrimSpace(name) == "":
		return errors.New("is empty")
	case strings.TrimSpace(name) != name:
		return errors.New("starts or ends with white space")
	case strings.Contains(name, "://"):
		return errors.New("starts with a URL scheme")
	case placeholder.MatchString(name):
		return errors.New("has a placeholder that was not replaced")
	case hexadecimal.MatchString(name):
		return errors.New("is the ID of an image")
	case hasDigest && valid(beforeDigest):
		return errors.New("has an invalid digest")
	case valid(strings.ToLower(name)):
		return errors.New("has capital letters in its repository")
	}
	return errors.New("does not have the form [REGISTRY/]REPOSITORY[:TAG][@DIGEST]")
}

func valid(name string) bool {
	_, err := reference.ParseNormalizedNamed(name)
	return err == nil && !capitalAccount.MatchString(name)
}
