package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/refloat-dev/refloat/e2e/support/scheduleload"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
	local "github.com/refloat-dev/refloat/providers/local/crds"
)

// fleet is a management cluster with the definitions of Cluster API and without a provider. Runs
// pass their preflight, create their Cluster, and wait.
type fleet struct {
	*scheduleload.World
	plane *testenv.Plane
	work  string
}

// startFleet starts a fleet with the kinds of a build.
func startFleet(ctx context.Context, v version) (f *fleet, err error) {
	definitions, err := v.definitions()
	if err != nil {
		return nil, err
	}
	f = &fleet{}
	if f.work, err = os.MkdirTemp("", "bench-fleet-"); err != nil {
		return nil, err
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, f.stop(context.WithoutCancel(ctx)))
		}
	}()
	if f.plane, err = testenv.Start(ctx, testenv.Options{}); err != nil {
		return f, err
	}
	if f.World, err = scheduleload.New(ctx, f.plane.Config, definitions...); err != nil {
		return f, err
	}
	if err := testenv.InstallClusterAPI(ctx, f.plane.Config); err != nil {
		return f, err
	}
	provider, err := local.All()
	if err != nil {
		return f, err
	}
	if err := testenv.InstallCRDs(ctx, f.plane.Config, provider); err != nil {
		return f, err
	}
	kubeconfig, err := testenv.Kubeconfig(f.plane.Config)
	if err != nil {
		return f, err
	}
	return f, os.WriteFile(f.kubeconfig(), kubeconfig, 0o600)
}

func (f *fleet) kubeconfig() string { return filepath.Join(f.work, "kubeconfig") }

func (f *fleet) stop(ctx context.Context) error {
	var err error
	if f.plane != nil {
		err = f.plane.Stop(ctx)
	}
	return errors.Join(err, os.RemoveAll(f.work))
}

// controller is a process of one build of Refloat, for a fleet.
type controller struct {
	pid  int
	kill func() error
}

// command returns the subcommand that starts the controller.
func (v version) command(ctx context.Context) []string {
	if exec.CommandContext(ctx, v.refloat, "management", "controller", "--leader-elect=false", "--help").Run() != nil {
		return []string{"controller"} // an older build has it at the top
	}
	return []string{"management", "controller"}
}

func (f *fleet) run(ctx context.Context, v version, flags ...string) (*controller, error) {
	log, err := os.Create(filepath.Join(f.work, "controller.log"))
	if err != nil {
		return nil, err
	}
	args := append(v.command(ctx), "--leader-elect=false", "--cache-dir", filepath.Join(f.work, "git"))
	cmd := exec.CommandContext(ctx, v.refloat, append(args, flags...)...)
	cmd.Env = []string{"PATH=" + os.Getenv("PATH"), "HOME=" + f.work, "KUBECONFIG=" + f.kubeconfig()}
	cmd.Stdout, cmd.Stderr = log, log
	if err := cmd.Start(); err != nil {
		return nil, errors.Join(err, log.Close())
	}
	return &controller{pid: cmd.Process.Pid, kill: func() error {
		if err := cmd.Process.Signal(syscall.SIGKILL); err != nil && !errors.Is(err, os.ErrProcessDone) {
			return err
		}
		_ = cmd.Wait() // it was killed
		return log.Close()
	}}, nil
}

// stop stops the process and returns its CPU time.
func (c *controller) stop() (time.Duration, error) {
	took, err := c.cpu()
	return took, errors.Join(err, c.kill())
}

// cpu returns the CPU time of the process and of its children, such as refloat-helper.
func (c *controller) cpu() (time.Duration, error) {
	files, err := filepath.Glob("/proc/[0-9]*/stat")
	if err != nil {
		return 0, err
	}
	return c.cpuIn(files...)
}

// cpuIn adds the CPU times in those of the stat files that belong to the process or its children.
func (c *controller) cpuIn(files ...string) (time.Duration, error) {
	// See proc_pid_stat(5). The fields after the name in parentheses start with the third. The four
	// times include those of children that have ended.
	const parent, firstTime, lastTime, perSecond = 4 - 3, 14 - 3, 17 - 3, 100
	pid, ticks := strconv.Itoa(c.pid), 0
	for _, file := range files {
		raw, _ := os.ReadFile(file) // other processes come and go
		stat := string(raw)
		fields := strings.Fields(stat[strings.LastIndexByte(stat, ')')+1:])
		if len(fields) <= lastTime || fields[parent] != pid && !strings.HasPrefix(stat, pid+" ") {
			continue
		}
		for _, field := range fields[firstTime : lastTime+1] {
			n, err := strconv.Atoi(field)
			if err != nil {
				return 0, fmt.Errorf("read %s: %w", file, err)
			}
			ticks += n
		}
	}
	return time.Duration(ticks) * time.Second / perSecond, nil
}

// peak returns the peak memory of the process in MiB.
func (c *controller) peak() (float64, error) { return peakOf(c.pid) }

// buildOf builds the command of a commit in a directory.
func buildOf(ctx context.Context, commit, dir string) (string, error) {
	tree, refloat := filepath.Join(dir, "tree"), filepath.Join(dir, "refloat")
	for _, command := range [][]string{
		{"git", "clone", "--quiet", "--shared", "--no-checkout", filepath.Join("..", ".."), tree},
		{"git", "-C", tree, "checkout", "--quiet", commit},
		{"go", "-C", tree, "build", "-o", dir + "/", "./cmd/..."},
	} {
		if out, err := exec.CommandContext(ctx, command[0], command[1:]...).CombinedOutput(); err != nil {
			return "", fmt.Errorf("build commit %s: %s: %w: %s", commit, strings.Join(command, " "), err, out)
		}
	}
	return refloat, nil
}

// peakOf returns the peak resident memory of a process in MiB.
func peakOf(pid int) (float64, error) {
	f, err := os.Open(fmt.Sprintf("/proc/%d/status", pid))
	if err != nil {
		return 0, err
	}
	defer f.Close()
	for lines := bufio.NewScanner(f); lines.Scan(); {
		if value, found := strings.CutPrefix(lines.Text(), "VmHWM:"); found {
			var kib float64
			_, err := fmt.Sscan(value, &kib)
			return kib / 1024, err
		}
	}
	return 0, errors.New("the kernel does not tell the peak memory of the controller")
}
