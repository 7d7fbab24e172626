package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/verify/attestation"
	"github.com/refloat-dev/refloat/recovery/report"
)

func newCheckAttestationCommand(env terminal) *cobra.Command {
	var output outputFormat
	var key string
	cmd := &cobra.Command{
		Use:   "check-attestation FILE --public-key FILE",
		Short: "Check the signed report of a run",
		Long: `Check the signature of a report, and print the report. No cluster is needed.

Exit codes: 0 the signature is valid and the run succeeded; 1 the signature is not valid, or the
run did not succeed; 2 wrong usage, or the file is not an attestation.`,
		Args: oneArg("the file with the attestation"),
		RunE: func(cmd *cobra.Command, args []string) error {
			r, err := openAttestation(cmd.Context(), args[0], key)
			if err != nil {
				return err
			}
			env.say("the signature is valid for the key in %s", key)
			if err := printReport(env.Out, output, r); err != nil {
				return err
			}
			if r.Result != v1beta1.ResultSucceeded {
				return errFailed
			}
			return nil
		},
	}
	cmd.Flags().StringVar(&key, "public-key", "", "file with the public key (PEM)")
	output.addFlag(cmd.Flags())
	return cmd
}

// openAttestation returns the report in a file, if its signature is valid.
func openAttestation(ctx context.Context, file, keyFile string) (*report.Report, error) {
	if keyFile == "" {
		return nil, usageError("--public-key is required: the file with the public key (PEM)")
	}
	key, err := parseFile("--public-key", keyFile, maxSmallFile, attestation.ParseVerifyingKey)
	if err != nil {
		return nil, err
	}
	envelope, err := readAtMost(file, report.MaxBytes)
	if err != nil {
		return nil, usageError("read the attestation: %w", err)
	}
	payload, err := attestation.Open(ctx, envelope, key)
	if errors.Is(err, attestation.ErrSignature) {
		return nil, withCode(exitFailed, err)
	}
	if err != nil {
		return nil, usageError("%w", err)
	}
	return report.FromJSON(payload)
}

// parseFile reads and parses the file that a flag names.
func parseFile[T any](flag, file string, limit int, parse func([]byte) (T, error)) (value T, err error) {
	content, err := readAtMost(file, limit)
	if err != nil {
		return value, usageError("%s: %w", flag, err)
	}
	if value, err = parse(content); err != nil {
		return value, usageError("%s %s: %w", flag, file, err)
	}
	return value, nil
}

// maxSmallFile limits keys and files of settings, in bytes.
const maxSmallFile = 4 << 20

func readSmall(file string) ([]byte, error) { return readAtMost(file, maxSmallFile) }

func readAtMost(file string, limit int) ([]byte, error) {
	if strings.Contains(file, "AGE-SECRET-KEY-1") { // the error of Open would print it
		return nil, errors.New("got a private key instead of the name of a file")
	}
	f, err := os.Open(file)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	data, err := io.ReadAll(io.LimitReader(f, int64(limit)+1))
	if err != nil {
		return nil, err
	}
	if len(data) > limit {
		return nil, fmt.Errorf("%s has more than %d bytes", file, limit)
	}
	return data, nil
}

// writeWhole writes a file completely or not at all.
func writeWhole(file string, content []byte) error {
	if err := os.WriteFile(file+".next", content, 0o600); err != nil {
		if failed, ok := errors.AsType[*fs.PathError](err); ok {
			return failed.Err // the user does not know the name of the temporary file
		}
		return err
	}
	return os.Rename(file+".next", file)
}
