// Package hostpods stands in for the kubelet of a cluster with simulated nodes, so that real controllers
// run without images. It runs the program of a container on this machine while its pod exists, with the
// variables of the container and the token of its ServiceAccount. It mounts no volumes.
package hostpods

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"sync"
	"syscall"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/cache"
)

// restartDelay is the time before a program that has ended starts again.
const restartDelay = time.Second

// Program replaces a container.
type Program struct {
	// Name is its first argument, the name of its log, and its name for Kill.
	Name string
	// Command is the path and the arguments. $(NAME) in them is replaced as in a container.
	Command []string
	// Env overrides the variables of the container.
	Env []string
	// After has the addresses that must accept connections before it starts. A simulated pod is ready
	// at once, so its readiness cannot order the programs.
	After []string
}

// Kubelet runs the programs of one cluster.
type Kubelet struct {
	// Config has all rights in the cluster.
	Config *rest.Config
	// Dir gets the logs, as NAME.log, and the directories of the programs.
	Dir string
	// Program returns the program for a container, or nil to leave it simulated. It is called for each
	// start. dir is the working directory.
	Program func(c corev1.Container, dir string) *Program

	client kubernetes.Interface
	// processes has the name of each running *os.Process.
	processes sync.Map
}

// Run runs the programs until ctx ends, and returns when they have ended.
func (k *Kubelet) Run(ctx context.Context) (err error) {
	if k.client, err = kubernetes.NewForConfig(k.Config); err != nil {
		return err
	}
	var running sync.WaitGroup
	stops := map[types.UID]func(){} // handlers are called one after the other
	observe := func(object any, exists bool) {
		if last, missed := object.(cache.DeletedFinalStateUnknown); missed {
			object = last.Obj
		}
		pod, _ := object.(*corev1.Pod)
		wanted := exists && pod.Spec.NodeName != "" && pod.DeletionTimestamp == nil
		switch stop := stops[pod.UID]; {
		case stop == nil && wanted:
			var life context.Context
			life, stops[pod.UID] = context.WithCancel(ctx)
			running.Go(func() { k.runPod(life, pod) })
		case stop != nil && !wanted:
			stop()
			delete(stops, pod.UID)
		}
	}
	pods := informers.NewSharedInformerFactory(k.client, 0).Core().V1().Pods().Informer()
	_, err = pods.AddEventHandler(cache.ResourceEventHandlerFuncs{
		AddFunc:    func(pod any) { observe(pod, true) },
		UpdateFunc: func(_, pod any) { observe(pod, true) },
		DeleteFunc: func(pod any) { observe(pod, false) },
	})
	if err != nil {
		return err
	}
	pods.RunWithContext(ctx)
	running.Wait()
	return nil
}

// Kill sends SIGKILL to the programs of a name, and reports whether there were any. They start again.
func (k *Kubelet) Kill(name string) (killed bool) {
	for key, its := range k.processes.Range {
		if process, _ := key.(*os.Process); its == name && killGroup(process) == nil {
			killed = true
		}
	}
	return killed
}

func killGroup(p *os.Process) error { return syscall.Kill(-p.Pid, syscall.SIGKILL) }

// runPod runs each init container until it succeeds, and then the containers until ctx ends.
func (k *Kubelet) runPod(ctx context.Context, pod *corev1.Pod) {
	for _, c := range pod.Spec.InitContainers {
		k.runContainer(ctx, pod, c, true)
	}
	var running sync.WaitGroup
	for _, c := range pod.Spec.Containers {
		running.Go(func() { k.runContainer(ctx, pod, c, false) })
	}
	running.Wait()
}

// runContainer starts the program of a container again and again. Its log says why it has ended.
func (k *Kubelet) runContainer(ctx context.Context, pod *corev1.Pod, c corev1.Container, untilSuccess bool) {
	dir := filepath.Join(k.Dir, fmt.Sprintf("%.8s-%s", pod.UID, c.Name))
	_ = wait.PollUntilContextCancel(ctx, restartDelay, true, func(ctx context.Context) (bool, error) {
		program := k.Program(c, dir)
		if program == nil {
			return true, nil
		}
		log, err := os.OpenFile(filepath.Join(k.Dir, program.Name+".log"), os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
		if err != nil {
			return false, err // the test has removed the directory
		}
		defer log.Close()
		cmd, err := k.command(ctx, pod, c, program, dir)
		if err == nil {
			cmd.Stdout, cmd.Stderr = log, log
			err = k.run(cmd, program.Name)
		}
		fmt.Fprintf(log, "%s the program of pod %s has ended: %v\n", time.Now().Format(time.TimeOnly), pod.Name, err)
		return untilSuccess && err == nil, nil
	})
}

// command prepares a program, and waits for the addresses that it needs.
func (k *Kubelet) command(ctx context.Context, pod *corev1.Pod, c corev1.Container, p *Program, dir string) (*exec.Cmd, error) {
	kubeconfig := filepath.Join(dir, "kubeconfig")
	if err := k.writeKubeconfig(ctx, pod, kubeconfig); err != nil {
		return nil, err
	}
	variables, err := k.variables(ctx, pod, c)
	if err := errors.Join(err, awaitAddresses(ctx, p.After)); err != nil {
		return nil, err
	}
	cmd := exec.CommandContext(ctx, p.Command[0], expand(p.Command[1:], variables)...)
	cmd.Args[0] = p.Name // client-go derives the field manager from it
	cmd.Dir = dir
	cmd.Env = slices.Concat(variables, []string{"KUBECONFIG=" + kubeconfig, "HOME=" + dir, "TMPDIR=" + dir}, p.Env)
	cmd.SysProcAttr = attributes()
	cmd.Cancel = func() error { return killGroup(cmd.Process) }
	return cmd, nil
}

func (k *Kubelet) run(cmd *exec.Cmd, name string) error {
	if err := cmd.Start(); err != nil {
		return err
	}
	k.processes.Store(cmd.Process, name)
	defer k.processes.Delete(cmd.Process)
	return cmd.Wait()
}

func awaitAddresses(ctx context.Context, addresses []string) error {
	for _, address := range addresses {
		err := wait.PollUntilContextCancel(ctx, 100*time.Millisecond, true, func(ctx context.Context) (bool, error) {
			connection, err := (&net.Dialer{}).DialContext(ctx, "tcp", address)
			return err == nil && connection.Close() == nil, nil
		})
		if err != nil {
			return fmt.Errorf("wait for %s: %w", address, err)
		}
	}
	return nil
}
