package nodes

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path"
	"runtime"
	"strings"
	"time"

	"golang.org/x/sys/unix"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/providers/local/process"
)

// startTimeout limits the start of containerd.
const startTimeout = 2 * time.Minute

// initNode is the first process of a node. It reads its order from parent, and returns when parent is
// closed or a program of the node ends. The process must then exit, which ends all others.
func initNode(parent io.Reader) error {
	if os.Getpid() != 1 {
		return errors.New("only the sandbox can start a node")
	}
	var o order
	if err := json.NewDecoder(parent).Decode(&o); err != nil {
		return fmt.Errorf("read the settings of the node: %w", err)
	}
	ended := make(chan error, 2)
	go func() {
		_, err := io.Copy(io.Discard, parent)
		ended <- err
	}()
	go func() {
		runtime.LockOSThread() // the cgroup namespace belongs to this thread and its children
		ended <- o.run()
	}()
	return <-ended
}

func (o order) run() error {
	if err := o.enter(); err != nil {
		return fmt.Errorf("create the root directory of the node: %w", err)
	}
	started := children{}
	if err := started.containerd(o.Proxy); err != nil {
		return err
	}
	const config = "/" + configDir
	for _, argv := range [][]string{
		{
			"kubelet",
			"--config=" + config + "/kubelet.yaml",
			"--kubeconfig=" + config + "/kubelet.conf",
			"--hostname-override=" + o.Name,
			"--node-ip=" + o.IP,
		},
		{"kube-proxy", "--config=" + config + "/kube-proxy.yaml"},
		{"coredns", "-conf", config + "/Corefile"},
	} {
		if _, err := started.start(argv); err != nil {
			return err
		}
	}
	return started.wait()
}

// children are the running programs of a node, by process ID.
type children map[int]string

func logOf(name string) string { return "/var/log/" + name + ".log" }

func (c children) start(argv []string, env ...string) (*exec.Cmd, error) {
	log, err := os.Create(logOf(argv[0]))
	if err != nil {
		return nil, err
	}
	defer log.Close()
	cmd := &exec.Cmd{
		Path: path.Join("/", binDir, argv[0]), Args: argv, Stdout: log, Stderr: log,
		Env: append(env, "PATH=/"+binDir+":/usr/sbin:/usr/bin:/sbin:/bin"),
	}
	if err := cmd.Start(); err != nil {
		return nil, fmt.Errorf("start %s: %w", argv[0], err)
	}
	c[cmd.Process.Pid] = argv[0]
	return cmd, nil
}

// containerd starts containerd, waits until it reports that it is ready, as it does to systemd, and
// gives it the pause image.
func (c children) containerd(proxy string) error {
	const socket = "/run/notify"
	notices, err := net.ListenUnixgram("unixgram", &net.UnixAddr{Name: socket})
	if err != nil {
		return err
	}
	defer func() { _ = notices.Close() }()
	cmd, err := c.start([]string{"containerd", "--config", "/" + configDir + "/containerd.toml"},
		"NOTIFY_SOCKET="+socket, "HTTP_PROXY="+proxy, "HTTPS_PROXY="+proxy)
	if err != nil {
		return err
	}
	go func() { // end the wait if containerd ends, and leave it for wait to collect
		_ = unix.Waitid(unix.P_PID, cmd.Process.Pid, &unix.Siginfo{}, unix.WEXITED|unix.WNOWAIT, nil)
		_ = notices.Close()
	}()
	_ = notices.SetReadDeadline(time.Now().Add(startTimeout)) // it fails only if the socket is closed
	if _, err := notices.Read(make([]byte, 64)); err != nil {
		return failure("containerd", "did not start")
	}
	if cmd, err = c.start([]string{"ctr", "--namespace=k8s.io", "images", "import", "--no-unpack", "/" + pauseFile}); err != nil {
		return err
	}
	delete(c, cmd.Process.Pid)
	if cmd.Wait() != nil {
		return failure("ctr", "cannot import the pause image")
	}
	return nil
}

// wait collects orphans, as a first process must, until one of the children ends.
func (c children) wait() error {
	for {
		pid, err := unix.Wait4(-1, nil, 0, nil)
		if err != nil && !errors.Is(err, unix.EINTR) {
			return err
		}
		if name, ok := c[pid]; ok {
			return failure(name, "ended")
		}
	}
}

// failure returns an error with the last line of a program's log.
func failure(name, what string) error {
	tail := process.Tail(logOf(name))
	return fmt.Errorf("%s %s: %s", name, what, text.Line(tail[strings.LastIndexByte(tail, '\n')+1:], 400))
}
