// Package drill tests a backup by restoring it into a temporary cluster.
package drill

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/api/v1beta1/admission"
	"github.com/refloat-dev/refloat/fleet/backup"
	"github.com/refloat-dev/refloat/providers/local/assets"
	"github.com/refloat-dev/refloat/providers/local/clusterapi"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
	"github.com/refloat-dev/refloat/providers/local/filelock"
	"github.com/refloat-dev/refloat/providers/local/process"
)

const (
	// prefix starts the name of the temporary directory of a Plane.
	prefix = "refloat-drill-"
	// planeTimeout limits each wait for a Plane.
	planeTimeout = 5 * time.Minute
)

// Plane is the temporary cluster of refloat management drill. It has only etcd and an API
// server, so nothing acts on the restored objects and credentials.
type Plane struct {
	// Connect returns the client for a configuration. It is required.
	Connect func(*rest.Config) (*backup.Management, error)
	// Management is the temporary cluster, after Start.
	Management *backup.Management

	// work is the private directory with all files. It has decrypted Secrets.
	work   string
	claim  *filelock.Lock
	config *rest.Config
}

func planeIn(work string) string { return filepath.Join(work, "plane") }

// Start starts the cluster with Refloat's admission policies. Call Remove, also after an error.
func (p *Plane) Start(ctx context.Context, say func(string, ...any), version string) error {
	// A drill can end together with its cleaner, for example in a reboot.
	filelock.RemoveAbandoned(prefix, "drill", say, func(work string) error { return (&Plane{work: work}).Remove(ctx) })
	binaries, err := assets.Get(ctx, assets.Options{
		Version: version, From: assets.Official(), Only: []assets.Name{assets.Kubernetes},
		Progress: func(line string) { say("  %s", line) },
	})
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, planeTimeout)
	defer cancel()
	if err := p.claimWork(ctx); err != nil {
		return err
	}
	plane, err := controlplane.Start(ctx, controlplane.Options{
		Dir:      planeIn(p.work),
		Name:     "drill",
		Role:     controlplane.Bare,
		Binaries: binaries,
	})
	if err != nil {
		return err
	}
	p.config = plane.AdminConfig()
	p.config.WarningHandler = rest.NoWarnings{} // they are about the definitions of providers
	if p.Management, err = p.Connect(plane.AdminConfig()); err != nil {
		return err
	}
	policies, err := admission.All()
	if err != nil {
		return err
	}
	if err := clusterapi.InstallRules(ctx, p.config, policies); err != nil {
		return err
	}
	return controlplane.AwaitAPIServer(ctx, p.Management.Ready)
}

// claimWork creates the directory, and starts the process that removes it if this one is killed.
func (p *Plane) claimWork(ctx context.Context) error {
	program, err := os.Executable()
	if err = cmp.Or(err, controlplane.CheckDisk(os.TempDir())); err != nil {
		return err
	}
	temp, err := filepath.Abs(os.TempDir())
	if err != nil {
		return err
	}
	if p.work, err = os.MkdirTemp(temp, prefix); err != nil {
		return err
	}
	if p.claim, err = filelock.Claim(p.work); err != nil {
		return err
	}
	cleaner := process.Spec{Name: "cleaner", Path: program, Args: []string{program, "sandbox", "clean-drill", p.work}, Env: os.Environ()}
	_, _, err = process.Start(ctx, p.work, cleaner, time.Now())
	return err
}

// Define installs the definitions that a backup needs.
func (p *Plane) Define(ctx context.Context, live *backup.Live, b *backup.Backup) error {
	definitions, err := live.Definitions(b)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, planeTimeout)
	defer cancel()
	if err := clusterapi.Install(ctx, p.config, definitions); err != nil {
		return err
	}
	return controlplane.AwaitAPIServer(ctx, p.Management.Ready)
}

// Remove stops all processes and deletes all files, also after an interrupt.
func (p *Plane) Remove(ctx context.Context) error {
	if p.work == "" {
		return nil
	}
	if p.claim != nil {
		defer p.claim.Release()
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), planeTimeout)
	defer cancel()
	err := controlplane.Purge(ctx, planeIn(p.work))
	if err == nil { // otherwise, the cleaner tries again
		err = errors.Join(process.StopAll(ctx, p.work, 0), os.RemoveAll(p.work))
	}
	if err != nil {
		return fmt.Errorf("remove %s, which can have decrypted Secrets: %w", p.work, err)
	}
	return nil
}

// Clean waits until the process that claimed the directory of a Plane has ended, and removes the
// Plane. Start runs it as refloat sandbox clean-drill.
func Clean(ctx context.Context, work string) error {
	if !strings.HasPrefix(filepath.Base(work), prefix) {
		return fmt.Errorf("%s does not belong to a drill", work)
	}
	claim, err := filelock.Inherit(ctx, work)
	if err != nil {
		return err
	}
	defer claim.Release()
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), planeTimeout)
	defer cancel()
	return errors.Join(controlplane.Purge(ctx, planeIn(work)), os.RemoveAll(work))
}
