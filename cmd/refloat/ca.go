package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"slices"
	"strings"
	"time"

	agecrypt "filippo.io/age"
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/fleet/backup/identity"
	"github.com/refloat-dev/refloat/manifests/render/sops"
	"github.com/refloat-dev/refloat/recovery/controller/cakeys"
)

func newCACommand(t terminal, a *access) *cobra.Command {
	cmd := noun("ca", "Back up and restore a cluster's CA keys", newCAExportCommand(t, a), newCAImportCommand(t, a))
	cmd.Long = `The CA keys of a cluster decide which kubeconfigs and certificates are valid for it. With
spec.cluster.ca: Keep, the next cluster of the plan gets the same keys. A backup file keeps them
even if the management cluster is lost.`
	return cmd
}

func newCAExportCommand(t terminal, a *access) *cobra.Command {
	var public recipientsFlag
	cmd := &cobra.Command{
		Use:   "export PLAN FILE --recipient age1…",
		Short: "Back up a cluster's CA keys, encrypted with age",
		Long: `Write the CA keys of a cluster to a file, encrypted with age for the given public keys. If the
cluster is down, the file holds the keys that the next one will get. The header is readable
without a key: plan, cluster and SHA-256 of the CA certificate. You need the right to read
Secrets. An existing file is not overwritten.`,
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) != 2 {
				return usageError("%s takes two arguments: the name of a plan, and the file to write", cmd.CommandPath())
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			recipients, err := public.read()
			if err != nil {
				return err
			}
			c, plan, err := a.plan(cmd.Context(), args[0])
			if err != nil {
				return err
			}
			return exportCA(cmd.Context(), t, c, plan, args[1], recipients)
		},
	}
	public.add(cmd.Flags())
	return cmd
}

// recipientsFlag has the age public keys for which a file is encrypted.
type recipientsFlag []string

func (f *recipientsFlag) add(flags *pflag.FlagSet) {
	flags.StringArrayVar((*[]string)(f), "recipient", nil, "age public key to encrypt for (repeatable)")
}

func (f *recipientsFlag) read() ([]agecrypt.Recipient, error) {
	if len(*f) == 0 {
		return nil, usageError("--recipient age1… is required. To create a key: age-keygen")
	}
	recipients, err := identity.Recipients(*f)
	if err != nil {
		return nil, usageError("%w", err)
	}
	return recipients, nil
}

func exportCA(
	ctx context.Context, t terminal, c client.Client, plan *v1beta1.RecoveryPlan, to string, recipients []agecrypt.Recipient,
) error {
	id, from, err := cakeys.Export(ctx, c, plan)
	if err != nil {
		return explain(err, "read the CA keys")
	}
	header, err := identity.NewHeader(plan.Namespace+"/"+plan.Name, plan.Spec.Cluster.Name, id, time.Now())
	if err != nil {
		return fmt.Errorf("%s cannot be exported: %w", from, err)
	}
	file, err := identity.Seal(header, id, recipients)
	if err != nil {
		return usageError("%w", err)
	}
	if err := writeNew(to, file); err != nil {
		return err
	}
	say(t.Err, "%s are saved in %s. Store the private age key elsewhere, and test both: refloat cluster ca import", from, to)
	_, err = fmt.Fprintln(t.Out, header.Authority)
	return err
}

// writeNew writes a file that only the user can read. It never overwrites a file.
func writeNew(name string, content []byte) error {
	f, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if errors.Is(err, fs.ErrExist) {
		return usageError("%s exists; use another file name", name)
	}
	if err != nil {
		return usageError("%w", err)
	}
	_, err = f.Write(content)
	if err = errors.Join(err, f.Sync(), f.Close()); err != nil {
		os.Remove(name) // an incomplete file cannot be decrypted
	}
	return err
}

// readAgeKeys reads the file of --identity.
func readAgeKeys(file string) ([]agecrypt.Identity, error) {
	if file == "" {
		return nil, usageError("--identity is required: the file with the private age key (AGE-SECRET-KEY-1…)")
	}
	text, err := readSmall(file)
	if err != nil {
		return nil, usageError("--identity: %w", err)
	}
	if strings.HasPrefix(string(text), "age-encryption.org/") || strings.HasPrefix(string(text), "-----BEGIN AGE ENCRYPTED FILE-----") {
		return nil, usageError("--identity %s is protected by a passphrase. Decrypt it first: age --decrypt", file)
	}
	keys, err := sops.AgeIdentities(file, text)
	if err != nil {
		return nil, usageError("--identity: %w", err)
	}
	return slices.Collect(maps.Values(keys)), nil
}

func newCAImportCommand(t terminal, a *access) *cobra.Command {
	var keyFile string
	cmd := &cobra.Command{
		Use:   "import PLAN FILE --identity KEYS",
		Short: "Restore CA keys for the next rebuild",
		Long: `Restore CA keys from a backup. Refloat stores them in a Secret of the plan, and the next rebuild
uses them if spec.cluster.ca is Keep. The current cluster is not changed.`,
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) != 2 {
				return usageError("%s takes two arguments: the name of a plan and the file", cmd.CommandPath())
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			keys, err := readAgeKeys(keyFile)
			if err != nil {
				return err
			}
			file, err := readSmall(args[1])
			if err != nil {
				return usageError("read the backup: %w", err)
			}
			c, plan, err := a.plan(cmd.Context(), args[0])
			if err != nil {
				return err
			}
			return importCA(cmd.Context(), t, c, plan, sealedFile{args[1], file}, keys)
		},
	}
	cmd.Flags().StringVar(&keyFile, "identity", "", "file with the private age keys (AGE-SECRET-KEY-1…)")
	return cmd
}

type sealedFile struct {
	name    string
	content []byte
}

func importCA(
	ctx context.Context, t terminal, c client.Client, plan *v1beta1.RecoveryPlan, file sealedFile, keys []agecrypt.Identity,
) error {
	header, id, err := identity.Open(file.content, keys...)
	if err != nil {
		return usageError("%s cannot be used: %w", file.name, err)
	}
	cluster := plan.Spec.Cluster.Name
	switch about := plan.Namespace + "/" + plan.Name; {
	case header.Plan != about || header.Cluster != cluster:
		return usageError("%s holds the CA keys of cluster %s of plan %s, not of cluster %s of plan %s",
			file.name, header.Cluster, header.Plan, cluster, about)
	case header.Expired(time.Now()):
		return usageError("%s holds a CA that expired at %s, so no cluster can use it", file.name, header.Expires)
	}
	name, err := cakeys.Import(ctx, c, plan, id)
	if err != nil {
		return explain(err, "restore the CA keys")
	}
	say(t.Err, "the next rebuild of plan %s creates cluster %s with CA %s", plan.Name, cluster, header.Authority)
	if plan.Spec.Cluster.CA != v1beta1.CAKeep {
		say(t.Err, "note: the keys are not used yet, because spec.cluster.ca of plan %s is not Keep", plan.Name)
	}
	_, err = fmt.Fprintf(t.Out, "secret/%s created\n", name)
	return err
}
