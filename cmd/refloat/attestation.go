package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"

	"github.com/refloat-dev/refloat/manifests/verify/attestation"
	"github.com/refloat-dev/refloat/recovery/report"
)

func newCheckAttestationCommand(t terminal) *cobra.Command {
	var output outputFormat
	var key string
	cmd := &cobra.Command{
		Use:   "check-attestation FILE --public-key FILE",
		Short: "Check a signed verification result",
		Long: `Check the signature of a verification result and print what it says. No cluster is needed.

Exit codes: 0 the signature is valid and the cluster matched; 1 the signature is not valid, or the
cluster differed; 2 wrong usage, or the file is not an attestation.`,
		Args: oneArg("the file with the attestation"),
		RunE: func(cmd *cobra.Command, args []string) error {
			if key == "" {
				return usageError("--public-key is required: the file with the public key (PEM)")
			}
			text, err := readSmall(key)
			if err != nil {
				return usageError("--public-key: %w", err)
			}
			public, err := attestation.ParseVerifyingKey(text)
			if err != nil {
				return usageError("--public-key %s: %w", key, err)
			}
			envelope, err := readSmall(args[0])
			if err != nil {
				return usageError("read the attestation: %w", err)
			}
			s, err := attestation.Open(cmd.Context(), envelope, public)
			if err != nil {
				code := exitUsage
				if errors.Is(err, attestation.ErrSignature) {
					code = exitFailed
				}
				return &exitError{code: code, err: err}
			}
			if output.structured() {
				err = output.write(t.Out, s)
			} else {
				err = printAttestation(t.Out, s, public.ID())
			}
			if err == nil && s.Predicate.Verdict != attestation.Matches {
				return &exitError{code: exitFailed}
			}
			return err
		},
	}
	cmd.Flags().StringVar(&key, "public-key", "", "file with the public key (PEM)")
	output.addFlag(cmd.Flags())
	return cmd
}

// dataRows returns the rows for attestation.Predicate.Data.
func dataRows(signed any) []report.Row {
	var r report.Report
	if raw, err := json.Marshal(signed); err != nil || json.Unmarshal(raw, &r.Data) != nil {
		return []report.Row{{Name: "data", Value: "cannot be shown as text; use -o json"}}
	}
	return append([]report.Row{r.LostWritesRow()}, r.DataRows()...)
}

func printAttestation(w io.Writer, s *attestation.Statement, key string) error {
	p := s.Predicate
	var b bytes.Buffer
	verdict := "the cluster MATCHES the commit"
	if p.Verdict != attestation.Matches {
		verdict = "the cluster DIFFERS from the commit"
	}
	fmt.Fprintf(&b, "Signed by key %s:\n%s\n\n", key, verdict)
	table := tabwriter.NewWriter(&b, 0, 0, 2, ' ', 0)
	row := func(name, value string) {
		if value != "" {
			fmt.Fprintf(table, "%s\t%s\n", name, value)
		}
	}
	if p.Cluster.Name != "" {
		row("cluster", p.Cluster.Namespace+"/"+p.Cluster.Name)
	}
	row("cluster UID", p.Cluster.UID)
	row("kube-system UID", p.Cluster.KubeSystemUID)
	if p.Cluster.Simulated {
		row("simulated", "yes: no container ran")
	}
	row("repository", p.Repository.URL)
	row("commit", p.Repository.Commit)
	if p.Repository.CommitTime != nil {
		row("committed", p.Repository.CommitTime.UTC().Format(time.RFC3339))
	}
	row("render SHA-256", p.Repository.RenderDigest)
	row("live SHA-256", p.LiveDigest)
	row("plan", p.Plan)
	row("run", p.Run)
	row("mode", string(p.Mode))
	if p.StableSeconds > 0 {
		row("stable for", fmt.Sprintf("%.0fs", p.StableSeconds))
	}
	row("verified", p.FinishedAt.UTC().Format(time.RFC3339))
	row("by Refloat", p.RefloatVersion)
	c := p.Counts
	row("objects", fmt.Sprintf("%d of %d match, %d allowed to be missing; %d missing, %d changed, %d extra, %d unhealthy; %d exemptions, %d weak, %d not provable, %d without a status",
		c.Matched, c.Rendered, c.Skipped, c.Missing, c.Changed, c.Extra, c.Unhealthy, c.Exempt, c.Weak, c.NotProvable, c.NotReported))
	for _, fact := range dataRows(p.Data) {
		row(fact.Name, fact.Text())
	}
	_ = table.Flush() // a bytes.Buffer never fails
	for _, list := range []struct {
		name  string
		items []attestation.Item
	}{{"exempt", p.Exempt}, {"weak", p.Weak}, {"not provable", p.NotProvable}, {"not reported on", p.NotReported}, {"extra", p.Extra}} {
		for _, i := range list.items {
			line := list.name + "  " + i.Object + ": " + i.Detail
			if i.Rule != "" {
				line += " (by rule: " + i.Rule + ")"
			}
			b.WriteString(line + "\n")
		}
	}
	_, err := w.Write(b.Bytes())
	return err
}

// maxSmallFile limits keys and attestations, in bytes.
const maxSmallFile = 4 << 20

func readSmall(file string) ([]byte, error) {
	if strings.Contains(file, "AGE-SECRET-KEY-1") { // the error of Open would print it
		return nil, errors.New("got a private key instead of the name of a file")
	}
	f, err := os.Open(file)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	data, err := io.ReadAll(io.LimitReader(f, maxSmallFile+1))
	if err != nil {
		return nil, err
	}
	if len(data) > maxSmallFile {
		return nil, fmt.Errorf("%s has more than %d bytes", file, maxSmallFile)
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
