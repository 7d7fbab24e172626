package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/api/v1alpha1/admission"
	"github.com/refloat-dev/refloat/fleet/backup"
	"github.com/refloat-dev/refloat/providers/local/assets"
	"github.com/refloat-dev/refloat/providers/local/clusterapi"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
	"github.com/refloat-dev/refloat/providers/local/filelock"
	"github.com/refloat-dev/refloat/providers/local/process"
)

const (
	// drillPrefix starts the name of the temporary directory of a drillPlane.
	drillPrefix = "refloat-drill-"
	// drillPlaneTimeout limits each wait for a drillPlane.
	drillPlaneTimeout = 5 * time.Minute
)

// drillPlane is the temporary cluster of refloat management drill. It has only etcd and an API
// server, so nothing acts on the restored objects and credentials.
type drillPlane struct {
	// work is the private directory with all files. It has decrypted Secrets.
	work       string
	claim      *filelock.Lock
	config     *rest.Config
	management *backup.Management
}

func drillPlaneIn(work string) string { return filepath.Join(work, "plane") }

// start starts the cluster with Refloat's admission policies. Call remove, also after an error.
func (p *drillPlane) start(ctx context.Context, t terminal, version string) error {
	removeAbandonedDrills(ctx, t)
	binaries, err := assets.Get(ctx, assets.Options{
		Version: version, From: assets.Official(), Only: []assets.Name{assets.Kubernetes},
		Progress: func(line string) { say(t.Err, "  %s", line) },
	})
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, drillPlaneTimeout)
	defer cancel()
	if err := p.claimWork(ctx); err != nil {
		return err
	}
	plane, err := controlplane.Start(ctx, controlplane.Options{Dir: drillPlaneIn(p.work), Name: "drill", Role: controlplane.Bare, Binaries: binaries})
	if err != nil {
		return err
	}
	if err := p.connect(plane); err != nil {
		return err
	}
	policies, err := admission.All()
	if err != nil {
		return err
	}
	if err := clusterapi.InstallRules(ctx, p.config, policies); err != nil {
		return err
	}
	return p.awaitReady(ctx)
}

// claimWork creates the directory, and starts the process that removes it if this one is killed.
func (p *drillPlane) claimWork(ctx context.Context) error {
	program, err := os.Executable()
	if err = cmp.Or(err, controlplane.CheckDisk(os.TempDir())); err != nil {
		return err
	}
	temp, err := filepath.Abs(os.TempDir())
	if err != nil {
		return err
	}
	if p.work, err = os.MkdirTemp(temp, drillPrefix); err != nil {
		return err
	}
	if p.claim, err = filelock.Claim(p.work); err != nil {
		return err
	}
	cleaner := process.Spec{Name: "cleaner", Path: program, Args: []string{program, "sandbox", "clean-drill", p.work}, Env: os.Environ()}
	_, _, err = process.Start(ctx, p.work, cleaner, time.Now())
	return err
}

func (p *drillPlane) connect(plane *controlplane.Plane) error {
	kubeconfig, err := plane.Kubeconfig(controlplane.Admin)
	if err != nil {
		return err
	}
	local := &access{kubeconfig: filepath.Join(p.work, "kubeconfig")}
	if err := os.WriteFile(local.kubeconfig, kubeconfig, 0o600); err != nil {
		return err
	}
	p.config = plane.AdminConfig()
	p.config.WarningHandler = rest.NoWarnings{} // they are about the definitions of providers
	p.management, err = local.wholeCluster()
	return err
}

// define installs the definitions that a backup needs.
func (p *drillPlane) define(ctx context.Context, live *backup.Live, b *backup.Backup) error {
	definitions, err := live.Definitions(b)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, drillPlaneTimeout)
	defer cancel()
	if err := clusterapi.Install(ctx, p.config, definitions); err != nil {
		return err
	}
	return p.awaitReady(ctx)
}

// awaitReady polls, because there is no event when discovery has a new kind.
func (p *drillPlane) awaitReady(ctx context.Context) error {
	var last error
	err := wait.PollUntilContextCancel(ctx, 100*time.Millisecond, true, func(ctx context.Context) (bool, error) {
		last = p.management.Ready(ctx)
		return last == nil, nil
	})
	if err != nil {
		return fmt.Errorf("wait for the API server: %w", cmp.Or(last, err))
	}
	return nil
}

// remove stops all processes and deletes all files, also after an interrupt.
func (p *drillPlane) remove(ctx context.Context) error {
	if p.work == "" {
		return nil
	}
	if p.claim != nil {
		defer p.claim.Release()
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), drillPlaneTimeout)
	defer cancel()
	err := controlplane.Purge(ctx, drillPlaneIn(p.work))
	if err == nil { // otherwise, the cleaner tries again
		err = errors.Join(process.StopAll(ctx, p.work, 0), os.RemoveAll(p.work))
	}
	if err != nil {
		return fmt.Errorf("remove %s, which can have decrypted Secrets: %w", p.work, err)
	}
	return nil
}

// removeAbandonedDrills removes the files of drills that ended together with their cleaner, for
// example in a reboot.
func removeAbandonedDrills(ctx context.Context, t terminal) {
	found, _ := filepath.Glob(filepath.Join(os.TempDir(), drillPrefix+"*"))
	for _, work := range found {
		if claim := filelock.Abandoned(work); claim != nil {
			say(t.Err, "removing %s, which an earlier drill left", work)
			if err := (&drillPlane{work: work, claim: claim}).remove(ctx); err != nil {
				say(t.Err, "warning: %v", err)
			}
		}
	}
}

func newSandboxCleanDrill() *cobra.Command {
	return &cobra.Command{
		Use:    "clean-drill DIR",
		Short:  "Remove the temporary cluster if 'management drill' is killed; started by that command",
		Hidden: true,
		Args:   oneArg("the directory of the drill"),
		RunE: func(cmd *cobra.Command, args []string) error {
			work := args[0]
			if !strings.HasPrefix(filepath.Base(work), drillPrefix) {
				return usageError("%s does not belong to a drill", work)
			}
			claim, err := filelock.Inherit(cmd.Context(), work)
			if err != nil {
				return err
			}
			defer claim.Release()
			ctx, cancel := context.WithTimeout(context.WithoutCancel(cmd.Context()), drillPlaneTimeout)
			defer cancel()
			return errors.Join(controlplane.Purge(ctx, drillPlaneIn(work)), os.RemoveAll(work))
		},
	}
}
