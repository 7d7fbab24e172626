package controlplane

import (
	"context"
	"errors"
	"fmt"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/providers/local/process"
)

// probeInterval is how often a starting API server is checked. There is no event for a new listener
// of another process.
const probeInterval = 50 * time.Millisecond

// lateHooks excludes checks from a start that is Early. Each of them starts with a pause of a
// second.
const lateHooks = "?exclude=poststarthook/rbac/bootstrap-roles&exclude=poststarthook/scheduling/bootstrap-system-priority-classes"

// Start starts the missing components of a control plane, adopts the running ones, and returns when
// the API server is ready, or earlier with Options.Early. If a component ends meanwhile, Start
// returns a ComponentError.
//
// After an error, the started components keep running. Call Start again, or Stop or Purge.
func Start(ctx context.Context, o Options) (*Plane, error) {
	p, err := open(ctx, o)
	if err != nil {
		return nil, fmt.Errorf("control plane %s: %w", o.Name, err)
	}
	if err := p.bringUp(ctx); err != nil {
		return nil, fmt.Errorf("control plane %s: %w", o.Name, err)
	}
	return p, nil
}

func (o *Options) complete() error {
	switch {
	case o.Name == "":
		return errors.New("the name is empty")
	case !slices.Contains([]Role{Management, Workload, Containers, Bare}, o.Role):
		return fmt.Errorf("unknown role %q; use %s, %s, %s or %s", o.Role, Management, Workload, Containers, Bare)
	case o.Binaries.Component(apiServer) == "":
		return errors.New("the path of the Kubernetes program is empty")
	case slices.Contains(componentsOf(o.Role), kwok) && o.Binaries.Kwok == "":
		return errors.New("the path of the kwok program is empty")
	}
	if len(o.ServiceRanges) == 0 {
		o.ServiceRanges = []string{ServiceRange}
	}
	return nil
}

// open writes the files for the components and records that they may run.
func open(ctx context.Context, o Options) (*Plane, error) {
	if err := o.complete(); err != nil {
		return nil, err
	}
	services, err := netip.ParsePrefix(o.ServiceRanges[0])
	if err != nil {
		return nil, fmt.Errorf("read the range for Services: %w", err)
	}
	dir, lock, err := lockNewDir(ctx, o.Dir)
	if err != nil {
		return nil, err
	}
	defer lock.Release()
	o.Dir = dir
	endpoint, err := Reserve(ctx, dir)
	if err != nil {
		return nil, err
	}
	keys := pki{dir: filepath.Join(o.Dir, "pki"), serviceIP: services.Masked().Addr().Next()}
	for _, dir := range []string{keys.dir, filepath.Join(o.Dir, "log")} {
		if err := os.MkdirAll(dir, 0o700); err != nil {
			return nil, err
		}
	}
	p := &Plane{options: o, endpoint: endpoint}
	now := time.Now()
	if p.authorities, err = keys.authorities(o.Name, o.Authorities, now); err != nil {
		return nil, err
	}
	certificates, err := keys.issue(p.authorities, o.Name, endpoint, now)
	if err != nil {
		return nil, err
	}
	if p.admin, err = AdminConfig(p.authorities, endpoint, now); err != nil {
		return nil, err
	}
	if p.prober, err = rest.HTTPClientFor(p.admin); err != nil {
		return nil, err
	}
	p.specs = specs{options: o, endpoint: endpoint, certificates: certificates}
	if err := p.writeConfigs(); err != nil {
		return nil, err
	}
	return p, writeState(o.Dir, state{Name: o.Name, Role: o.Role, Endpoint: endpoint, Services: services.String()})
}

func (p *Plane) writeConfigs() error {
	if len(p.options.AuditPolicy) > 0 {
		if err := process.WriteFile(filepath.Join(p.options.Dir, auditPolicyFile), p.options.AuditPolicy); err != nil {
			return err
		}
	}
	if p.options.Role == Containers {
		if err := process.WriteFile(filepath.Join(p.options.Dir, egressFile), []byte(egressConfig)); err != nil {
			return err
		}
	}
	if !slices.Contains(componentsOf(p.options.Role), kwok) {
		return nil
	}
	return process.WriteFile(filepath.Join(p.options.Dir, kwokConfigFile), kwokConfig())
}

// ensure starts a component unless it runs. It returns ErrStopped if the control plane was stopped.
func (p *Plane) ensure(ctx context.Context, name string) (process.Record, bool, error) {
	if err := p.turn(ctx, name); err != nil {
		return process.Record{}, false, err
	}
	lock, err := lockDir(ctx, p.options.Dir)
	if errors.Is(err, os.ErrNotExist) {
		return process.Record{}, false, ErrStopped
	}
	if err != nil {
		return process.Record{}, false, err
	}
	defer lock.Release()
	if err := checkNotStopped(p.options.Dir); err != nil {
		return process.Record{}, false, err
	}
	if name == apiServer && isBroken(p.options.Dir) {
		return process.Record{}, false, errBroken
	}
	return process.Start(ctx, p.options.Dir, p.specs.of(name), time.Now())
}

// bringUp starts the components in the fastest order: the API server when etcd accepts connections,
// the controller manager when the API server is ready, and all others when the API server answers
// at all.
func (p *Plane) bringUp(ctx context.Context) error {
	began := time.Now()
	ctx, cancel := context.WithCancelCause(ctx)
	group, watch := errgroup.WithContext(ctx)
	start := func(name string) error {
		r, started, err := p.ensure(ctx, name)
		if err != nil {
			return err
		}
		if started {
			p.options.Log.V(1).Info("Started a component", "plane", p.options.Name, "component", name, "pid", r.PID)
		}
		group.Go(func() error {
			err := ended(watch, r)
			if err != nil {
				cancel(err)
			}
			return err
		})
		return nil
	}
	err := p.startAll(ctx, start)
	if cause := context.Cause(ctx); err != nil && cause != nil {
		err = cause
	}
	cancel(nil)
	_ = group.Wait()
	if err == nil {
		p.options.Log.V(1).Info("The control plane is ready", "plane", p.options.Name,
			"endpoint", p.endpoint.String(), "took", time.Since(began).String())
	}
	return err
}

func (p *Plane) startAll(ctx context.Context, start func(string) error) error {
	if err := p.startEtcd(ctx, start); err != nil {
		return err
	}
	if err := p.checkPort(); err != nil {
		return err
	}
	if err := start(apiServer); err != nil {
		return err
	}
	defer p.prober.CloseIdleConnections()
	others, late := componentsOf(p.options.Role)[2:], ""
	if p.options.Early {
		late = lateHooks
	}
	managed := slices.Contains(others, controllerManager)
	others = text.Without(others, controllerManager)
	var last error
	err := wait.PollUntilContextCancel(ctx, probeInterval, true, func(ctx context.Context) (bool, error) {
		last = p.ready(ctx, late)
		var notReady *notReadyError
		if last == nil || errors.As(last, &notReady) {
			for _, name := range others {
				if err := start(name); err != nil {
					return false, err
				}
			}
			others = nil
		}
		return last == nil, nil
	})
	switch {
	case err != nil && last != nil:
		return fmt.Errorf("wait for the API server at %s: %w (last answer: %w)", p.endpoint, err, last)
	case err != nil, !managed, p.options.Early:
		return err
	}
	return start(controllerManager)
}

// socketInterval is short, because looking for a file costs nearly nothing.
const socketInterval = 5 * time.Millisecond

// startEtcd starts etcd and returns when it accepts connections. An API server that cannot connect
// to etcd tries again only after a second.
func (p *Plane) startEtcd(ctx context.Context, start func(string) error) error {
	if _, err := process.Find(p.options.Dir, etcd); err == nil {
		return start(etcd)
	}
	socket := filepath.Join(p.options.Dir, etcdSocket)
	if err := os.Remove(socket); err != nil && !errors.Is(err, os.ErrNotExist) {
		return fmt.Errorf("remove the socket of an earlier process: %w", err)
	}
	if err := start(etcd); err != nil {
		return err
	}
	listens := func(context.Context) (bool, error) {
		_, err := os.Lstat(socket)
		return err == nil, nil
	}
	if err := wait.PollUntilContextCancel(ctx, socketInterval, true, listens); err != nil {
		return fmt.Errorf("wait for etcd to listen: %w", err)
	}
	return nil
}

// checkPort returns a clear error if another program took the port while the control plane was
// stopped. The API server would only exit.
func (p *Plane) checkPort() error {
	if _, err := process.Find(p.options.Dir, apiServer); err == nil || PortFree(p.endpoint.Port) {
		return nil
	}
	return fmt.Errorf("port %d of this control plane is in use by another program; "+
		"stop that program, or purge the control plane to get another port", p.endpoint.Port)
}

// ended waits for a process that must not end, and returns its error.
func ended(ctx context.Context, r process.Record) error {
	if err := r.Wait(ctx); err != nil {
		if ctx.Err() != nil {
			return nil
		}
		return err
	}
	return Ended(r)
}
