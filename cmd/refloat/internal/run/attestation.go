package run

import (
	"context"
	"errors"

	"github.com/spf13/cobra"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/manifests/verify/attestation"
	"github.com/refloat-dev/refloat/recovery/report"
)

// NewCheckAttestationCommand returns refloat run check-attestation.
func NewCheckAttestationCommand(env cli.Env) *cobra.Command {
	var output cli.Format
	var key string
	cmd := &cobra.Command{
		Use:   "check-attestation FILE --public-key FILE",
		Short: "Check the signed report of a run",
		Long: `Check the signature of a report, and print the report. No cluster is needed.

Exit codes: 0 the signature is valid and the run succeeded; 1 the signature is not valid, or the
run did not succeed; 2 wrong usage, or the file is not an attestation.`,
		Args: cli.OneArg("the file with the attestation"),
		RunE: func(cmd *cobra.Command, args []string) error {
			r, err := openAttestation(cmd.Context(), args[0], key)
			if err != nil {
				return err
			}
			env.Say("the signature is valid for the key in %s", key)
			if err := printReport(env.Out, output, r); err != nil {
				return err
			}
			if r.Result != v1beta1.ResultSucceeded {
				return cli.ErrFailed
			}
			return nil
		},
	}
	cmd.Flags().StringVar(&key, "public-key", "", "file with the public key (PEM)")
	output.AddFlagWith(cmd.Flags(), "output format: text, json, yaml, html or markdown", "html", "markdown")
	return cmd
}

// openAttestation returns the report in a file, if its signature is valid.
func openAttestation(ctx context.Context, file, keyFile string) (*report.Report, error) {
	if keyFile == "" {
		return nil, cli.UsageError("--public-key is required: the file with the public key (PEM)")
	}
	key, err := cli.ParseFile("--public-key", keyFile, cli.MaxSmallFile, attestation.ParseVerifyingKey)
	if err != nil {
		return nil, err
	}
	envelope, err := cli.ReadAtMost(file, report.MaxBytes)
	if err != nil {
		return nil, cli.UsageError("read the attestation: %w", err)
	}
	payload, err := attestation.Open(ctx, envelope, key)
	if errors.Is(err, attestation.ErrSignature) {
		return nil, cli.WithCode(cli.ExitFailed, err)
	}
	if err != nil {
		return nil, cli.UsageError("%s: %w. Give the file RUN.attestation.json; no other form of a report can be verified", file, err)
	}
	r, err := report.FromJSON(payload)
	if err != nil {
		return nil, err
	}
	r.VerifiedKey = key.ID()
	return r, nil
}
