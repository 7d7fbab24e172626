package helm

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/refloat-dev/refloat/manifests"
)

// printing returns a request for a chart whose ConfigMap has the result of a pipeline.
func printing(t *testing.T, pipeline string) Request {
	req := request(chartOf(t, map[string]string{
		"templates/a.yaml": configMap + "data: {said: {{ " + pipeline + " | quote }}}\n",
		"crds/own.yaml": "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {name: owns.own.test}\n" +
			"spec: {group: own.test, names: {kind: Own}, versions: [{name: v1, served: true}]}\n",
	}))
	req.Now = func() time.Time { return time.Unix(1e9, 0) }
	return req
}

func said(t *testing.T, e *Engine, req Request) (string, *Result) {
	t.Helper()
	result, err := e.Render(t.Context(), req)
	if err != nil {
		t.Error(err)
		return "", &Result{}
	}
	return fmt.Sprint(result.Objects[1].Object["data"].(map[string]any)["said"]), result
}

// needsNoTemplates reports whether an engine has the output for a request. No child process runs with a canceled context.
func needsNoTemplates(t *testing.T, e *Engine, req Request) bool {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	return e.outcomeOf(ctx, newJob(req)).Summary != nil
}

func TestNoStoredOutputIsStale(t *testing.T) {
	const all = `print .Values.a (kindOf .Values.a) .Release .Capabilities.KubeVersion .Chart.Version (.Capabilities.APIVersions.Has "x.test/v1")
		(lookup "v1" "ConfigMap" "shop" "other").data`
	dir := t.TempDir()
	base := printing(t, all)
	base.Values, base.Command = map[string]any{"a": int64(1), "b": "", "c": ""}, true
	first, _ := said(t, &Engine{CacheDir: dir}, base)
	if !needsNoTemplates(t, &Engine{CacheDir: dir}, base) {
		t.Error("the output was not stored")
	}
	tomorrow := base
	tomorrow.Now = func() time.Time { return base.Now().AddDate(0, 0, 1) }
	if needsNoTemplates(t, &Engine{CacheDir: dir}, tomorrow) {
		t.Error("the output does not expire")
	}
	for name, change := range map[string]func(*Request){
		"a value":             func(r *Request) { r.Values = map[string]any{"a": int64(2), "b": "", "c": ""} },
		"the type of a value": func(r *Request) { r.Values = map[string]any{"a": 1.0, "b": "", "c": ""} },
		"the same version":    func(r *Request) { r.Chart = printing(t, `"pushed again"`).Chart },
		"the release":         func(r *Request) { r.ReleaseName = "other" },
		"the namespace":       func(r *Request) { r.Namespace = "other" },
		"the build":           func(r *Request) { r.Build = "1" },
		"Kubernetes":          func(r *Request) { r.KubeVersion = "v1.35.0" },
		"the kinds":           func(r *Request) { r.APIVersions = []string{"x.test/v1"} },
		"an object": func(r *Request) {
			r.Lookup = func(manifests.ID) (Existing, bool) { return Existing{Data: map[string][]byte{"a": nil}}, true }
		},
	} {
		req := base
		change(&req)
		want, _ := said(t, &Engine{}, req)
		if got, _ := said(t, &Engine{CacheDir: dir}, req); got != want || got == first {
			t.Errorf("%s: the chart says %q; it said %q, and says %q without a cache", name, got, first, want)
		}
	}
}

func TestOutputThatIsNotStored(t *testing.T) {
	for _, pipeline := range []string{
		"randAlphaNum 20", `now | kindOf`, "randInt 0 1", `tpl (print "{{ rand" "Int 0 1 }}") .`, `randNumeric 1 | len`,
		`date "2006" .Values.none`, `ago 0 | kindOf`,
	} {
		e := &Engine{CacheDir: t.TempDir()}
		said(t, e, printing(t, pipeline))
		if files, _ := os.ReadDir(e.CacheDir); len(files) > 0 {
			t.Errorf("%s: the cache has %v", pipeline, files)
		}
	}
}

func TestCertificatesAreRSAAndDiffer(t *testing.T) {
	for _, pipeline := range []string{
		`(genCA "a" 1).Key`, `(genSelfSignedCert "a" nil (list "a") 1).Key`, `(genSignedCert "a" (list "10.0.0.1") nil 1 (genCA "a" 1)).Key`,
	} {
		key, result := said(t, &Engine{}, printing(t, pipeline))
		if !strings.Contains(key, "RSA PRIVATE") || len(result.NonDeterministic) != 1 {
			t.Errorf("%s gives %.30q, with the differences %v", pipeline, key, result.NonDeterministic)
		}
	}
}

// A password that lint has stored must not reach a command that prints it.
func TestGeneratedOutputIsOnlyForLint(t *testing.T) {
	dir, req := t.TempDir(), printing(t, "randAlphaNum 20")
	first, _ := said(t, &Engine{CacheDir: dir, KeepsGenerated: true}, req)
	second, result := said(t, &Engine{CacheDir: dir, KeepsGenerated: true}, req)
	if second != first || len(result.NonDeterministic) != 1 {
		t.Errorf("the chart says %q and then %q, with the differences %v", first, second, result.NonDeterministic)
	}
	if other, _ := said(t, &Engine{CacheDir: dir}, req); other == first {
		t.Error("the stored password was used again")
	}
}

func TestBadCacheOfOutputs(t *testing.T) {
	req := printing(t, `"right"`)
	isRight := func(dir string) {
		if got, _ := said(t, &Engine{CacheDir: dir}, req); got != "right" {
			t.Errorf("the chart says %q", got)
		}
	}
	dir := t.TempDir()
	var commands sync.WaitGroup
	for range 3 {
		commands.Go(func() { isRight(dir) })
	}
	commands.Wait()
	for _, pattern := range []string{"*.tgz", "*.ref"} {
		files, _ := filepath.Glob(filepath.Join(dir, pattern))
		if len(files) == 0 {
			t.Fatalf("the cache has no %s", pattern)
		}
		for _, file := range files {
			if err := os.Truncate(file, 20); err != nil {
				t.Fatal(err)
			}
		}
		if isRight(dir); !needsNoTemplates(t, &Engine{CacheDir: dir}, req) {
			t.Errorf("%s was not repaired", pattern)
		}
	}
	isRight(filepath.Join(os.DevNull, "cannot be created"))
}

func TestStartedOutputIsUsedWhileItsAnswersHold(t *testing.T) {
	req := printing(t, `.Capabilities.APIVersions.Has "x.test/v1"`)
	for version, holds := range map[string]bool{"other.test/v1": true, "x.test/v1": false} {
		e := &Engine{}
		e.Start(t.Context(), req)()
		later := req
		later.APIVersions = []string{version}
		if got := needsNoTemplates(t, e, later); got != holds {
			t.Errorf("with %s, the output is used: %t", version, got)
		}
	}
}

// TestEveryUseOfAPIVersions makes sure that templates cannot tell that their questions are recorded.
func TestEveryUseOfAPIVersions(t *testing.T) {
	const list = ".Capabilities.APIVersions"
	for pipeline, readsAll := range map[string]bool{
		list + `.Has "x.test/v1"`: false,
		`and (` + list + `.Has "own.test/v1/Own") (` + list + `.Has "x.test/v1")`: false,
		`(deepCopy .Capabilities).APIVersions.Has "x.test/v1"`:                    false,
		`tpl "{{ ` + list + `.Has \"x.test/v1\" }}" .`:                            false,
		`and (has "own.test/v1" ` + list + `) (has "x.test/v1" ` + list + `)`:     true,
		`join "," ` + list + ` | contains "x.test/v1"`:                            true,
		`print ` + list + ` | contains "x.test/v1"`:                               true,
		`toYaml .Capabilities | contains "x.test/v1"`:                             true,
		`toJson ` + list + ` | contains "x.test/v1"`:                              true,
		`last ` + list + ` | eq "x.test/v1"`:                                      true,
	} {
		req := printing(t, pipeline)
		without, result := said(t, &Engine{}, req)
		req.APIVersions = []string{"x.test/v1"}
		if with, _ := said(t, &Engine{}, req); without != "false" || with != "true" {
			t.Errorf("%s is %s without the version, and %s with it", pipeline, without, with)
		}
		if a := result.Asked; !a.Holds(nil) || a.Holds(req.APIVersions) || a.Holds([]string{"other.test/v1"}) == readsAll {
			t.Errorf("%s has asked %+v", pipeline, a)
		}
	}
}

func TestStoredObjectsAreExact(t *testing.T) {
	const content = "spec: {int: 1, float: 1.5, huge: 18446744073709551615, 'null': null, list: [], map: {}, date: 2001-01-01, text: '', int: 2}\n"
	req := request(chartOf(t, map[string]string{"templates/a.yaml": configMap + content}))
	req.Flux = NoHooks
	e := &Engine{CacheDir: t.TempDir()}
	want, err := e.Render(t.Context(), req)
	if err != nil || len(want.Warnings) == 0 || !needsNoTemplates(t, e, req) {
		t.Fatalf("the first rendering has no warning, or was not stored: %+v, %v", want, err)
	}
	if got, err := e.Render(t.Context(), req); !reflect.DeepEqual(got, want) {
		t.Errorf("the cache gives %+v, %v; want %+v", got, err, want)
	}
}
