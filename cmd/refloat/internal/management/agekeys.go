package management

import (
	"maps"
	"slices"
	"strings"

	agecrypt "filippo.io/age"
	"github.com/spf13/pflag"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/render/sops"
)

// recipientsFlag has the age public keys for which a file is encrypted.
type recipientsFlag []string

func (f *recipientsFlag) add(flags *pflag.FlagSet) {
	flags.StringArrayVar((*[]string)(f), "recipient", nil, "age public key to encrypt for (repeatable)")
}

func (f *recipientsFlag) read() ([]agecrypt.Recipient, error) {
	if len(*f) == 0 {
		return nil, cli.UsageError("--recipient age1… is required. To create a key: age-keygen")
	}
	var recipients []agecrypt.Recipient
	for _, key := range text.Distinct(*f) {
		parsed, err := agecrypt.ParseRecipients(strings.NewReader(strings.TrimSpace(key)))
		if err != nil { // it could quote a private key
			return nil, cli.UsageError("a recipient is not a public age key (age1…)")
		}
		recipients = append(recipients, parsed...)
	}
	return recipients, nil
}

// readAgeKeys reads the file of --identity.
func readAgeKeys(file string) ([]agecrypt.Identity, error) {
	if file == "" {
		return nil, cli.UsageError("--identity is required: the file with the private age key (AGE-SECRET-KEY-1…)")
	}
	content, err := cli.ReadSmall(file)
	if err != nil {
		return nil, cli.UsageError("--identity: %w", err)
	}
	if text.HasAnyPrefix(string(content), "age-encryption.org/", "-----BEGIN AGE ENCRYPTED FILE-----") {
		return nil, cli.UsageError("--identity %s is protected by a passphrase. Decrypt it first: age --decrypt", file)
	}
	keys, err := sops.AgeIdentities(file, content)
	if err != nil {
		return nil, cli.UsageError("--identity: %w", err)
	}
	return slices.Collect(maps.Values(keys)), nil
}
