package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/internal/release"
	"github.com/refloat-dev/refloat/manifests/verify/attestation"
	"github.com/refloat-dev/refloat/recovery/controller"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/report"
)

// Exit codes of verify and attestation check: 0 match, 1 differs, 2 unknown.
const (
	exitDiffers      = 1
	exitCouldNotTell = 2
)

type verifyOptions struct {
	thorough    bool
	stableFor   time.Duration
	signingKey  string
	attestation string
	allowExtra  bool
	target      targetOptions
	output      outputFormat
}

func newVerifyCommand(t terminal, a *access) *cobra.Command {
	o := &verifyOptions{}
	cmd := &cobra.Command{
		Use:   "verify PLAN | --target-kubeconfig FILE --git DIR --path PATH",
		Short: "Compare a live cluster with Git",
		Long: `Compare a live cluster with the commit that it was created from. Refloat lists objects that are
missing, changed, unhealthy or not in Git, and who changed them.

--target-kubeconfig compares any cluster with any repository, without a plan.

--signing-key signs the result. To check such a file: refloat attestation check

Exit codes: 0 the cluster matches; 1 it differs, or has objects that are not in Git;
2 unknown.`,
		Args: func(_ *cobra.Command, args []string) error {
			if (len(args) == 1) == (o.target.kubeconfig != "") || len(args) > 1 {
				return usageError("give a plan name or --target-kubeconfig. List plans: refloat get plans")
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			key, err := o.key()
			if err != nil {
				return err
			}
			name := "cluster"
			var v *engine.Verified
			if o.target.kubeconfig != "" {
				v, err = o.verifyTarget(cmd.Context(), t, key)
			} else {
				name = args[0]
				v, err = o.verifyPlan(cmd.Context(), t, a, name, key)
			}
			if err != nil {
				return orUnknown(err)
			}
			err = o.tell(t, name, v)
			if exit := (*exitError)(nil); err != nil && !errors.As(err, &exit) {
				err = &exitError{code: exitCouldNotTell, err: fmt.Errorf("print the outcome: %w", err)}
			}
			return err
		},
	}
	flags := cmd.Flags()
	o.target.addFlags(flags)
	flags.BoolVar(&o.allowExtra, "allow-extra", false, "do not fail on objects that are not in Git")
	flags.BoolVar(&o.thorough, "thorough", false, "also check each object with a server-side dry run")
	durationVar(flags, &o.stableFor, "stable-for", 0, "how long every object must stay healthy")
	flags.StringVar(&o.signingKey, "signing-key", "", "file with a private key (PEM, PKCS #8; Ed25519 or ECDSA P-256) to sign an attestation with")
	flags.StringVar(&o.attestation, "attestation", "", "file to write the attestation to (default PLAN.attestation.json)")
	o.output.addFlag(flags)
	return cmd
}

// key returns the signing key; nil if no attestation is requested.
func (o *verifyOptions) key() (*attestation.SigningKey, error) {
	switch {
	case o.attestation != "" && o.signingKey == "":
		return nil, usageError("--attestation requires --signing-key")
	case o.signingKey == "":
		return nil, nil
	}
	return readSigningKey(o.signingKey)
}

func readSigningKey(file string) (*attestation.SigningKey, error) {
	text, err := readSmall(file)
	if err != nil {
		return nil, usageError("--signing-key: %w", err)
	}
	key, err := attestation.ParseSigningKey(text)
	if err != nil {
		return nil, usageError("--signing-key %s: %w", file, err)
	}
	return key, nil
}

func (o *verifyOptions) verifyPlan(ctx context.Context, t terminal, a *access, plan string, key *attestation.SigningKey) (*engine.Verified, error) {
	c, e, namespace, err := connectWithEngine(a)
	if err != nil {
		return nil, err
	}
	return controller.VerifyPlan(ctx, c, controller.VerifyOptions{
		Engine: e, Namespace: namespace, Plan: plan, Thorough: o.thorough, StableFor: o.stableFor, Key: key, AllowExtra: o.allowExtra, Tell: teller(t.Err),
		Note: func(note string) { say(t.Err, "note: %s", note) },
	})
}

// teller returns a function that prints each reason for waiting once.
func teller(w io.Writer) func(engine.ApplyProgress) {
	said := ""
	return func(p engine.ApplyProgress) {
		if p.Waiting != said {
			said = p.Waiting
			say(w, "waiting for %s", p.Waiting)
		}
	}
}

// tell prints the result and returns the exit code.
func (o *verifyOptions) tell(t terminal, name string, v *engine.Verified) error {
	if len(v.Attestation) > 0 {
		file := o.attestation
		if file == "" {
			file = name + ".attestation.json"
		}
		if err := writeWhole(file, v.Attestation); err != nil {
			return &exitError{code: exitCouldNotTell, err: fmt.Errorf("write the attestation: %w", err)}
		}
		say(t.Err, "attestation written to %s", file)
	}
	var err error
	if o.output.structured() {
		err = o.output.write(t.Out, verifiedOutput{Matches: v.Matches(), Verification: v.Verification, Attestation: v.Attestation})
	} else {
		err = printVerification(t.Out, v.Verification)
	}
	if err == nil && (!v.Matches() || v.Extra > 0 && !o.allowExtra) {
		return &exitError{code: exitDiffers}
	}
	return err
}

// verifiedOutput is the JSON and YAML output, with the same fields as the report.
type verifiedOutput struct {
	Matches bool `json:"matches"`
	*report.Verification
	Attestation json.RawMessage `json:"attestation,omitempty"`
}

// connectWithEngine is access.connect for commands that also render plans themselves.
func connectWithEngine(a *access) (c client.Client, e engine.Engine, namespace string, err error) {
	if c, namespace, err = a.connect(); err == nil {
		e, err = userEngine()
	}
	return c, e, namespace, err
}

// userEngine returns an engine with the user's cache.
func userEngine() (engine.Engine, error) {
	cache, err := userCache()
	if err != nil {
		return nil, err
	}
	return engine.New(engine.Options{CacheDir: cache, Version: release.Version()}), nil
}

// userCache returns the directory that keeps fetched commits between commands.
func userCache() (string, error) {
	dir, err := os.UserCacheDir()
	if err != nil {
		return "", fmt.Errorf("find the cache directory: %w", err)
	}
	return filepath.Join(dir, "refloat", "git"), nil
}

func printVerification(w io.Writer, v *report.Verification) error {
	var b bytes.Buffer
	b.WriteString(v.Summary() + "\n")
	for _, group := range []struct {
		word     string
		findings []report.Finding
	}{
		{"missing", v.Details.Missing}, {"changed", v.Details.Changed}, {"extra", v.Details.Extra},
		{"unhealthy", v.Details.Unhealthy}, {"not provable", v.Details.NotProvable}, {"not reported", v.Details.NotReported},
		{"weak", v.Details.Weak}, {"exempt", v.Details.Exempt},
	} {
		for _, f := range group.findings {
			fmt.Fprintf(&b, "%-12s  %s", group.word, f.ID)
			if f.Origin != "" {
				fmt.Fprintf(&b, "  (%s)", f.Origin)
			}
			if detail := f.Explained(); detail != "" {
				b.WriteString(": " + detail)
			}
			b.WriteByte('\n')
		}
	}
	for _, g := range v.Others {
		fmt.Fprintf(&b, "%-12s  %d not in the repository: %s\n", g.Class, g.Count, g.Reason)
	}
	_, err := w.Write(b.Bytes())
	return err
}
