package controlplane

import (
	"errors"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr"
	"github.com/google/go-cmp/cmp"
	"k8s.io/utils/clock"

	"github.com/refloat-dev/refloat/providers/local/assets"
)

func TestKeepRunning(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var pauses []float64
		ended := time.Now()
		err := KeepRunning(t.Context(), clock.RealClock{}, logr.Discard(), func() error {
			pauses = append(pauses, time.Since(ended).Seconds())
			switch len(pauses) {
			case 9:
				time.Sleep(time.Minute) //nolint:forbidigo // the clock of synctest
			case 11:
				return ErrStopped
			}
			ended = time.Now()
			return errors.New("crashed")
		})
		if !errors.Is(err, ErrStopped) {
			t.Errorf("got %v, want ErrStopped", err)
		}
		if diff := cmp.Diff([]float64{0, 0.25, 0.5, 1, 2, 4, 8, 10, 10, 0.25, 0.5}, pauses); diff != "" {
			t.Error(diff)
		}
	})
}

func TestOnlyTheAPIServerListensAndOnlyOnLoopback(t *testing.T) {
	s := specs{endpoint: testEndpoint, options: Options{Dir: "/d", Name: "c", Role: Workload}}
	for _, name := range componentsOf(Workload) {
		args := strings.Join(s.of(name).Args, " ")
		switch name {
		case apiServer:
			if !strings.Contains(args, "--bind-address=127.0.0.1 --secure-port=20001") {
				t.Errorf("%s: %s", name, args)
			}
		case controllerManager, scheduler:
			if !strings.Contains(args, "--secure-port=0") {
				t.Errorf("%s listens: %s", name, args)
			}
		case etcd:
			if strings.Contains(args, "http") {
				t.Errorf("%s listens: %s", name, args)
			}
		}
	}
}

func TestOnlyWorkloadPlanesDoNotSync(t *testing.T) {
	for role, want := range map[Role]bool{Management: false, Workload: true} {
		args := specs{options: Options{Role: role}}.etcd()
		if got := slices.Contains(args, "--unsafe-no-fsync"); got != want {
			t.Errorf("%s: %v", role, got)
		}
	}
}

func TestOptionsMustBeComplete(t *testing.T) {
	good := Options{Dir: t.TempDir(), Name: "c", Role: Workload, Binaries: assets.Binaries{Kubernetes: "/k", Kwok: "/w"}}
	if err := good.complete(); err != nil {
		t.Fatal(err)
	}
	for name, spoil := range map[string]func(*Options){
		"no name":       func(o *Options) { o.Name = "" },
		"no role":       func(o *Options) { o.Role = "" },
		"no kubernetes": func(o *Options) { o.Binaries.Kubernetes = "" },
		"no kwok":       func(o *Options) { o.Binaries.Kwok = "" },
	} {
		o := good
		spoil(&o)
		if err := o.complete(); err == nil {
			t.Errorf("%s: want an error", name)
		}
	}
}

func TestStopAndPurgeWithoutAPlane(t *testing.T) {
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	dir := filepath.Join(t.TempDir(), "none")
	if err := Stop(t.Context(), dir); err != nil {
		t.Error(err)
	}
	if err := Purge(t.Context(), dir); err != nil {
		t.Error(err)
	}
	if _, err := Inspect(dir); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("got %v, want ErrNotExist", err)
	}
}
