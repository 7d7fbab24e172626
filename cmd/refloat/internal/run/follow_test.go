package run

import (
	"bytes"
	"context"
	"errors"
	"io"
	"strings"
	"testing"
	"testing/synctest"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/e2e/support/fakeapi"
	"github.com/refloat-dev/refloat/recovery/report"
)

var errRefused = errors.New("connection refused")

func named(run *v1beta1.RecoveryRun) *v1beta1.RecoveryRun {
	run.Namespace, run.Name = "fleet", "dev-1"
	return run
}

// TestFollowingOutlastsTheServer lets requests fail one after the other after the run was seen
// once.
func TestFollowingOutlastsTheServer(t *testing.T) {
	for name, test := range map[string]struct {
		// getErr and watchErr are the errors of each attempt. After them the run has finished.
		getErr, watchErr []error
		end              string
		wantOutput       string
	}{
		"the watch fails first":     {getErr: []error{nil, nil}, watchErr: []error{errRefused}, wantOutput: "connection refused; trying again"},
		"the server is away":        {getErr: []error{nil, errRefused, errRefused}, watchErr: []error{errRefused}, wantOutput: "connection refused; trying again"},
		"a request times out":       {getErr: []error{nil, context.DeadlineExceeded}, watchErr: []error{errRefused}, wantOutput: "trying again"},
		"it was never seen":         {getErr: []error{errRefused}, end: "connection refused"},
		"it may not be read longer": {getErr: []error{nil, apierrors.NewUnauthorized("token expired")}, watchErr: []error{errRefused}, end: "token expired"},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				gets, watches := 0, 0
				c := fakeapi.Management(t, interceptor.Funcs{
					Get: func(_ context.Context, _ client.WithWatch, _ client.ObjectKey, o client.Object, _ ...client.GetOption) error {
						run, _ := o.(*v1beta1.RecoveryRun)
						step := 1
						if gets++; gets > len(test.getErr) {
							step = 3
						} else if err := test.getErr[gets-1]; err != nil {
							return err
						}
						named(drillAt(step)).DeepCopyInto(run)
						return nil
					},
					Watch: func(context.Context, client.WithWatch, client.ObjectList, ...client.ListOption) (watch.Interface, error) {
						if watches++; watches <= len(test.watchErr) {
							return nil, test.watchErr[watches-1]
						}
						w := watch.NewFake()
						w.Stop() // the server ends the watch
						return w, nil
					},
				})
				var out bytes.Buffer
				run, err := watchRun(t.Context(), c, client.ObjectKey{Namespace: "fleet", Name: "dev-1"}, newRunView(cli.Env{Err: &out}))
				if test.end != "" {
					if err == nil || !strings.Contains(err.Error(), test.end) {
						t.Errorf("error %v, want %q", err, test.end)
					}
					return
				}
				if err != nil || run == nil || run.Status.FinishedAt == nil {
					t.Errorf("run %v, error %v", run, err)
				}
				if !strings.Contains(out.String(), test.wantOutput) {
					t.Errorf("it says nothing of %q:\n%s", test.wantOutput, out.String())
				}
			})
		})
	}
}

// TestInterruptedWatchIsNotAnError presses Ctrl-C during a request.
func TestInterruptedWatchIsNotAnError(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	c := fakeapi.Management(t, interceptor.Funcs{
		Watch: func(ctx context.Context, _ client.WithWatch, _ client.ObjectList, _ ...client.ListOption) (watch.Interface, error) {
			cancel()
			return nil, ctx.Err()
		},
	}, named(drillAt(1)))
	var out bytes.Buffer
	_, err := watchRun(ctx, c, client.ObjectKey{Namespace: "fleet", Name: "dev-1"}, newRunView(cli.Env{Err: &out}))
	if !errors.Is(err, context.Canceled) || strings.Contains(out.String(), "trying again") {
		t.Errorf("error %v, it says:\n%s", err, out.String())
	}
}

// TestDetachedMessage checks that the message says how to continue.
func TestDetachedMessage(t *testing.T) {
	const want = "stopped waiting; the run continues: refloat run watch dev-1 -n fleet\n"
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	var output bytes.Buffer
	err := follow(ctx, cli.Env{Out: &bytes.Buffer{}, Err: &output}, fakeapi.Management(t, interceptor.Funcs{}, named(drillAt(1))), client.ObjectKey{Namespace: "fleet", Name: "dev-1"}, followOptions{})
	if cli.ExitCode(err) != cli.ExitStillRunning || !strings.HasSuffix(output.String(), want) {
		t.Errorf("%v: %q, want %q", err, output.String(), want)
	}
}

// TestFollowingEndsAfterTheCleanup checks that a command does not return while the plan still lacks the result of its run.
func TestFollowingEndsAfterTheCleanup(t *testing.T) {
	run := named(drillAt(3))
	run.Finalizers = []string{keys.FinalizerRun}
	for name, test := range map[string]struct {
		last  watch.Event
		warns bool
	}{
		"the finalizer is removed": {watch.Event{Type: watch.Modified, Object: named(drillAt(3))}, false},
		"the run is deleted":       {watch.Event{Type: watch.Deleted, Object: run}, false},
		"the watch fails":          {watch.Event{Type: watch.Error, Object: &metav1.Status{}}, true},
	} {
		events := watch.NewFakeWithChanSize(2, false)
		events.Modify(run)
		events.Action(test.last.Type, test.last.Object)
		events.Stop()
		c := fakeapi.Management(t, interceptor.Funcs{Watch: func(context.Context, client.WithWatch, client.ObjectList, ...client.ListOption) (watch.Interface, error) {
			return events, nil
		}}, run.DeepCopy())
		var out bytes.Buffer
		_, err := watchRun(t.Context(), c, client.ObjectKeyFromObject(run), newRunView(cli.Env{Err: &out}))
		if unread := len(events.ResultChan()); err != nil || unread > 0 || strings.Contains(out.String(), "may not show this result") != test.warns {
			t.Errorf("%s: %v, with %d unread events and the output %s", name, err, unread, &out)
		}
	}
}

// TestTheEndNamesWarnings checks that a successful run also prints the parts of the repository that
// were skipped.
func TestTheEndNamesWarnings(t *testing.T) {
	run := named(drillAt(3))
	run.Status.ReportBytes = 1000
	stored := &report.Report{Run: "dev-1", Notes: []string{"apps.yaml:1: ApplicationSet argocd/all generates no Applications\x1b[2J", "2", "3", "4", "5", "6", "7"}}
	raw, err := stored.Compress()
	if err != nil {
		t.Fatal(err)
	}
	held := &corev1.ConfigMap{Namespace: "fleet", Name: "dev-1-report", BinaryData: map[string][]byte{report.ConfigMapKey: raw}}
	var output bytes.Buffer
	err = follow(t.Context(), cli.Env{Out: &bytes.Buffer{}, Err: &output}, fakeapi.Management(t, interceptor.Funcs{}, run, held), client.ObjectKeyFromObject(run), followOptions{})
	want := "note: apps.yaml:1: ApplicationSet argocd/all generates no Applications\ufffd[2J\nnote: 2\n" +
		"5 more notes: refloat report dev-1 -n fleet -v\n✔ drill succeeded: recovery time 9.0s\n"
	if err != nil || !strings.HasSuffix(output.String(), want) {
		t.Errorf("%v, it says:\n%s", err, output.String())
	}
}

// TestALostAnswerMakesNoSecondRun loses the answer to the request that creates a run.
func TestALostAnswerMakesNoSecondRun(t *testing.T) {
	for name, test := range map[string]struct {
		arrives bool
		getErr  error
		code    int
	}{
		"it arrived":         {arrives: true, code: cli.ExitDone},
		"it did not":         {code: cli.ExitFailed},
		"unknown":            {getErr: errRefused, code: cli.ExitStillRunning},
		"interrupted, there": {arrives: true, code: cli.ExitDone},
	} {
		ctx, cancel := context.WithCancel(t.Context())
		creates := 0
		c := fakeapi.Management(t, interceptor.Funcs{
			Create: func(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.CreateOption) error {
				if _, ok := o.(*v1beta1.RecoveryRun); !ok {
					return errRefused
				}
				creates++
				if test.arrives {
					if err := c.Create(ctx, o, opts...); err != nil {
						return err
					}
				}
				if name == "interrupted, there" {
					cancel()
					return ctx.Err()
				}
				return errRefused
			},
			Get: func(ctx context.Context, c client.WithWatch, k client.ObjectKey, o client.Object, opts ...client.GetOption) error {
				if test.getErr != nil {
					return test.getErr
				}
				return errors.Join(ctx.Err(), c.Get(ctx, k, o, opts...))
			},
		})
		plan := &v1beta1.RecoveryPlan{Namespace: "fleet", Name: "dev"}
		err := requestRun(ctx, cli.Env{Out: io.Discard, Err: io.Discard}, c, plan, Drill, &runOptions{detach: true})
		if got := cli.ExitCode(err); got != test.code || creates != 1 {
			t.Errorf("%s: exit code %d, want %d; requested %d times", name, got, test.code, creates)
		}
		cancel()
	}
}

// An earlier run of the same name can have left its report.
func TestInterimReportBelongsToItsRun(t *testing.T) {
	raw, err := (&report.Report{Run: "dev-1", Notes: []string{"a note"}}).Compress()
	if err != nil {
		t.Fatal(err)
	}
	for _, owned := range []bool{true, false} {
		run := named(drillAt(1))
		held := &corev1.ConfigMap{BinaryData: map[string][]byte{report.ConfigMapKey: raw}}
		held.Namespace, held.Name = "fleet", "dev-1-report"
		held.OwnerReferences = []metav1.OwnerReference{{UID: run.UID, Controller: &owned}}
		r, err := LoadReport(t.Context(), fakeapi.Management(t, interceptor.Funcs{}, run, held), run)
		if err != nil || (len(r.Notes) == 1) != owned {
			t.Errorf("owned %t: %+v, %v", owned, r, err)
		}
	}
}
