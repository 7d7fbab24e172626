package lightfleet

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"sync/atomic"

	"filippo.io/age"

	"github.com/refloat-dev/refloat/deploy"
	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
)

// Process is a program that the fleet has started.
type Process struct {
	*os.Process
	// Log is the file with its output.
	Log string
	// Kill ends it like kill -9, and waits for that.
	Kill func() error
}

func (f *Fleet) start(program string, args, environment []string) (*Process, error) {
	log, err := os.CreateTemp(f.Dir, filepath.Base(program)+"-*.log")
	if err != nil {
		return nil, err
	}
	cmd := exec.CommandContext(context.Background(), program, args...)
	cmd.Env = append(environment, "PATH="+os.Getenv("PATH"), "HOME="+f.Dir)
	cmd.Stdout, cmd.Stderr = log, log
	cmd.SysProcAttr = endsWithParent()
	if err := errors.Join(cmd.Start(), log.Close()); err != nil {
		return nil, err
	}
	var killed atomic.Bool
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		_ = cmd.Wait() // ProcessState has the result
		if !killed.Load() {
			f.reportExit(cmd, log.Name())
		}
	}()
	p := &Process{Process: cmd.Process, Log: log.Name(), Kill: func() error {
		killed.Store(true)
		if err := cmd.Process.Kill(); err != nil && !errors.Is(err, os.ErrProcessDone) {
			return err
		}
		<-ended
		return nil
	}}
	f.stops = append(f.stops, p.Kill)
	return p, nil
}

// Exited delivers an error when a controller of Refloat or Cluster API ends without a call of Kill.
// The error quotes the end of its log, because Stop removes that file.
func (f *Fleet) Exited() <-chan error { return f.exited }

func (f *Fleet) reportExit(cmd *exec.Cmd, log string) {
	const quotedBytes = 2000
	output, err := os.ReadFile(log)
	exit := fmt.Errorf("%s ended with %s after this output:\n%s",
		filepath.Base(cmd.Path), cmd.ProcessState, output[max(0, len(output)-quotedBytes):])
	select {
	case f.exited <- errors.Join(exit, err):
	default: // the channel already holds an earlier error
	}
}

// Controller is how to start a controller of Refloat.
type Controller struct {
	// Program is the command refloat. Command is the subcommand; nil for that of this build.
	Program string
	Command []string
	Flags   []string
	// Environment has more variables, as NAME=VALUE.
	Environment []string
	// Installed gives it the accounts and rights of an installation, instead of those of an administrator.
	Installed bool
}

// StartController starts a controller with a cache directory of its own. All controllers share one store.
func (f *Fleet) StartController(c Controller) (*Process, error) {
	user := controlplane.Admin
	if c.Command == nil {
		c.Command = []string{"management", "controller"}
	}
	if c.Installed {
		user = controlplane.User{Name: "system:serviceaccount:" + deploy.Namespace + ":" + deploy.Controller}
		c.Flags = append(slices.Clip(c.Flags), "--act-as-accounts-in="+deploy.Namespace)
	}
	kubeconfig, err := f.kubeconfig(user)
	if err != nil {
		return nil, err
	}
	key, err := f.storeKey()
	if err != nil {
		return nil, err
	}
	args := slices.Concat(c.Command, c.Flags, []string{"--cache-dir=" + kubeconfig + ".cache"})
	return f.start(c.Program, args, slices.Concat(c.Environment, []string{
		"KUBECONFIG=" + kubeconfig, httpclient.AllowEnv + "=127.0.0.0/8", "REFLOAT_OFFLINE=1",
		"REFLOAT_STORE=" + filepath.Join(f.Dir, "store"), "REFLOAT_STORE_KEY=" + key,
	}))
}

func (f *Fleet) storeKey() (string, error) {
	file := filepath.Join(f.Dir, "store.key")
	if _, err := os.Stat(file); err == nil {
		return file, nil
	}
	key, err := age.GenerateX25519Identity()
	if err != nil {
		return "", err
	}
	return file, os.WriteFile(file, []byte(key.String()+"\n"), 0o600)
}
