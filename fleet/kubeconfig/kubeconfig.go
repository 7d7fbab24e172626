// Package kubeconfig writes a context that keeps working across rebuilds, and is its credential plugin. The
// context leads to the user's forwarder. Before each command, the plugin makes sure that the forwarder
// runs, and that it has the present address, CA and credentials of the cluster.
package kubeconfig

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"net/url"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes/scheme"
	clientauthentication "k8s.io/client-go/pkg/apis/clientauthentication/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/forwarder"
	"github.com/refloat-dev/refloat/recovery/planrequest"
)

const (
	// recheck is how long a client that keeps running, such as k9s, may go without the plugin.
	recheck = 30 * time.Second
	// Idle is how long the forwarder stays without a request. It must be longer than recheck.
	Idle = 10 * time.Minute
	// lookTimeout limits each check whether stored credentials are still right.
	lookTimeout = 3 * time.Second
	// repeatsWithin is the time in which kubectl runs a plugin again that has failed.
	repeatsWithin = 2 * time.Second
)

// ErrRepeated means that the same process was just told why there are no credentials.
var ErrRepeated = errors.New("no credentials")

// ErrNotFound means that the name of a context is that of no plan and no run.
var ErrNotFound = errors.New("not found")

// Context is the context for a plan, or for the copy of a drill.
type Context struct {
	State *forwarder.State
	// Management is the user's client of the management cluster.
	Management client.WithWatch
	// Key names the plan or the run.
	Key client.ObjectKey
	// Identity differs between management clusters, and between the users of one.
	Identity string
	// Warn is called with each role that has no effect.
	Warn func(string)
}

// Name returns the name of the context in a kubeconfig.
func (c *Context) Name() string { return "refloat/" + c.Key.String() }

func (c *Context) id() string { return c.Identity + " " + c.Key.String() }

// find returns the plan, and the name of the drill if the context is for one.
func (c *Context) find(ctx context.Context) (plan *v1beta1.RecoveryPlan, drill string, err error) {
	plan, run := &v1beta1.RecoveryPlan{}, &v1beta1.RecoveryRun{}
	if err = c.Management.Get(ctx, c.Key, plan); !apierrors.IsNotFound(err) {
		return plan, "", err
	}
	if err = c.Management.Get(ctx, c.Key, run); err == nil && run.IsDrill() {
		err = c.Management.Get(ctx, client.ObjectKey{Namespace: run.Namespace, Name: run.Spec.PlanRef.Name}, plan)
		drill = run.Name
	}
	if apierrors.IsNotFound(err) || err == nil && drill == "" {
		err = fmt.Errorf("plan or drill %q %w in namespace %q. List plans: refloat get plans", c.Key.Name, ErrNotFound, c.Key.Namespace)
	}
	return plan, drill, err
}

// version changes when a plan may lead to another cluster or give other roles.
func (c *Context) version(ctx context.Context, plan *v1beta1.RecoveryPlan) string {
	v := fmt.Sprint(plan.UID, " ", plan.Generation)
	if last := plan.Status.LastRun(); last != nil {
		v += fmt.Sprint(" ", last.Name, " ", last.FinishedAt.Unix())
	}
	if active := plan.Status.Active; active != nil {
		standby := &v1beta1.RecoveryPlan{} // it has the roles; if it cannot be read, the credentials are renewed
		if active.Plan != plan.Name && c.Management.Get(ctx, client.ObjectKey{Namespace: plan.Namespace, Name: active.Plan}, standby) == nil {
			v += fmt.Sprint(" ", standby.Generation)
		}
		v += fmt.Sprint(" ", active.Epoch)
	}
	return v
}

// Renew gets new credentials for the forwarder. If it fails, later is true if that may pass without a
// change of the plan, as for a cluster that is down.
func (c *Context) Renew(ctx context.Context) (later bool, err error) {
	plan, drill, err := c.find(ctx)
	if err != nil {
		return false, err
	}
	asked, version := time.Now(), c.version(ctx, plan)
	answer, err := planrequest.Ask(ctx, c.Management, plan, v1beta1.RequestCredentials, planrequest.Options{Run: drill})
	if err != nil {
		return answer.Error != "" && !answer.Denied && drill == "", err
	}
	for _, warning := range answer.Warnings {
		c.Warn(warning)
	}
	entry := forwarder.Entry{Upstream: answer.Credentials, Until: asked.Add(answer.Lifetime * 4 / 5), Version: version}
	if len(answer.Warnings) > 0 { // a rebuild may be about to create the role or the namespace
		entry.Until = asked.Add(recheck)
	}
	return false, c.State.Save(c.State.Token(c.id()), entry)
}

// current reports whether stored credentials are still right. They count while the management cluster does not answer.
func (c *Context) current(ctx context.Context, e forwarder.Entry) bool {
	if e.Token == "" || time.Now().After(e.Until) {
		return false
	}
	bounded, cancel := context.WithTimeout(ctx, lookTimeout)
	defer cancel()
	plan, _, err := c.find(bounded)
	if err == nil && c.version(bounded, plan) != e.Version || errors.Is(err, ErrNotFound) || apierrors.IsForbidden(err) {
		return false
	}
	config := e.Config()
	config.Timeout, config.NegotiatedSerializer = lookTimeout, scheme.Codecs.WithoutConversion()
	cluster, err := rest.UnversionedRESTClientFor(config)
	return err == nil && cluster.Get().AbsPath("/api").MaxRetries(0).Do(ctx).Error() == nil
}

// Credential is the credential plugin. forward is the command that runs the forwarder.
func (c *Context) Credential(ctx context.Context, forward *exec.Cmd) (*clientauthentication.ExecCredential, error) {
	token := c.State.Token(c.id())
	entry := c.State.Load(token)
	if entry.FailedFor == os.Getppid() && time.Now().Before(entry.Until) {
		return nil, ErrRepeated
	}
	if !c.current(ctx, entry) {
		if _, err := c.Renew(ctx); err != nil {
			return nil, errors.Join(err, c.State.Save(token, forwarder.Entry{FailedFor: os.Getppid(), Until: time.Now().Add(repeatsWithin)}))
		}
	}
	if err := c.start(ctx, forward); err != nil {
		return nil, err
	}
	return &clientauthentication.ExecCredential{
		APIVersion: clientauthentication.SchemeGroupVersion.String(), Kind: "ExecCredential",
		Status: &clientauthentication.ExecCredentialStatus{Token: token, ExpirationTimestamp: new(metav1.NewTime(time.Now().Add(recheck)))},
	}, nil
}

// start starts the forwarder unless it runs. It prints a line when it listens, or why it cannot.
func (c *Context) start(ctx context.Context, forward *exec.Cmd) error {
	if c.State.Ping(ctx) == nil {
		return nil
	}
	r, w, err := os.Pipe()
	if err != nil {
		return err
	}
	defer r.Close()
	// It outlives kubectl, so it must not keep its streams, its terminal or its directory.
	forward.Stdout, forward.Stderr, forward.Dir, forward.SysProcAttr = w, w, "/", &syscall.SysProcAttr{Setsid: true}
	if err := errors.Join(forward.Start(), w.Close(), r.SetReadDeadline(time.Now().Add(recheck))); err != nil {
		return fmt.Errorf("start the forwarder: %w", err)
	}
	line, _ := bufio.NewReader(r).ReadString('\n')
	if c.State.Ping(ctx) != nil { // the forwarder of another command may have been faster
		return fmt.Errorf("the forwarder did not start (%s). To use another port: refloat kubeconfig %s -n %s --port PORT",
			strings.TrimSpace(line), c.Key.Name, c.Key.Namespace)
	}
	return nil
}

// Write adds the context to a kubeconfig. It becomes the current one only if it is the only one, because Refloat's
// other commands need the management cluster.
func (c *Context) Write(files clientcmd.ConfigAccess, plugin clientcmdapi.ExecConfig) error {
	config, err := files.GetStartingConfig()
	if err != nil {
		return err
	}
	name, server := c.Name(), c.State.Server(c.id())
	if old := config.Clusters[name]; old != nil && pathOf(old.Server) != pathOf(server) {
		return fmt.Errorf("context %s exists for another management cluster or user. "+
			"Use another file with --output-file, or first run: kubectl config delete-cluster %[1]s", name)
	}
	plugin.APIVersion, plugin.InteractiveMode = clientauthentication.SchemeGroupVersion.String(), clientcmdapi.IfAvailableExecInteractiveMode
	plugin.InstallHint = fmt.Sprintf("Refloat was moved or removed. Write the context again: refloat kubeconfig %s -n %s",
		c.Key.Name, c.Key.Namespace)
	cluster := &clientcmdapi.Cluster{Server: server, CertificateAuthorityData: c.State.Certificate}
	user := &clientcmdapi.AuthInfo{Exec: &plugin}
	if old := config.Clusters[name]; old != nil {
		cluster.LocationOfOrigin, user.LocationOfOrigin = old.LocationOfOrigin, old.LocationOfOrigin
	}
	config.Clusters[name], config.AuthInfos[name] = cluster, user
	if config.Contexts[name] == nil { // the user may have set a namespace
		config.Contexts[name] = &clientcmdapi.Context{Cluster: name, AuthInfo: name}
	}
	if len(config.Contexts) == 1 {
		config.CurrentContext = name
	}
	return clientcmd.ModifyConfig(files, *config, false)
}

func pathOf(server string) string {
	u, err := url.Parse(server)
	if err != nil {
		return ""
	}
	return u.Path
}
