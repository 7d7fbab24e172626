package helm

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log"
	"strings"
	"testing"
	"time"

	"github.com/refloat-dev/refloat/internal/subprocess"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/source/chart"
)

const configMap = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n"

func TestErrorsNameTheLocation(t *testing.T) {
	for name, test := range map[string]struct {
		files map[string]string
		want  []string
	}{
		"syntax": {
			map[string]string{"templates/a.yaml": configMap + "data:\n  x: {{ .Values.x \n"},
			[]string{"chart demo 1.0.0: chart demo-1.0.0: templates/a.yaml:5: "},
		},
		"nil pointer": {
			map[string]string{"templates/a.yaml": configMap + "data:\n  x: {{ .Values.a.b }}\n"},
			[]string{"templates/a.yaml:5: nil pointer evaluating"},
		},
		"after a loop on the same line": {
			map[string]string{"templates/a.yaml": configMap + "\n{{ range list 1 }}{{ .a }}{{ end }}"},
			[]string{"templates/a.yaml:5: ", "can't evaluate field a"},
		},
		"required": {
			map[string]string{"templates/a.yaml": configMap + "data:\n  x: {{ required \"set x to the name of the shop\" .Values.x }}\n"},
			[]string{"templates/a.yaml:5: set x to the name of the shop"},
		},
		"fail in a named template": {
			map[string]string{
				"templates/_h.tpl":  "{{- define \"check\" }}\n{{- fail \"no such mode\" }}\n{{- end }}",
				"templates/a.yaml":  configMap,
				"templates/b.yaml":  "# first\n{{ include \"check\" . }}\n",
				"templates/c~.yaml": configMap,
			},
			[]string{"templates/b.yaml:2: no such mode"},
		},
		"nil pointer in a named template": {
			map[string]string{
				"templates/_h.tpl": "{{- define \"deep\" }}\n{{- .Values.a.b }}\n{{- end }}",
				"templates/b.yaml": "# first\n{{ include \"deep\" . }}\n",
			},
			[]string{"templates/_h.tpl:2: nil pointer", "(from chart demo-1.0.0: templates/b.yaml:2)"},
		},
		"missing template": {
			map[string]string{"templates/a.yaml": "{{ include \"nowhere\" . }}"},
			[]string{"templates/a.yaml:1: ", "nowhere"},
		},
		"unknown function": {
			map[string]string{"templates/a.yaml": "\n{{ env \"HOME\" }}"},
			[]string{"templates/a.yaml:2: ", "\"env\" not defined"},
		},
		"broken YAML": {
			map[string]string{"templates/a.yaml": configMap + "data:\n   x: 1\n  y: 2\n"},
			[]string{"templates/a.yaml: line 6 of its output is not valid YAML"},
		},
		"no kind": {
			map[string]string{"templates/a.yaml": "apiVersion: v1\nmetadata: {name: a}\n"},
			[]string{"templates/a.yaml: line 1 of its output has no kind"},
		},
		"broken definition": {
			map[string]string{"crds/a.yaml": "a: b: c\n"},
			[]string{"crds/a.yaml:1: is not valid YAML"},
		},
		"library": {
			map[string]string{"Chart.yaml": "apiVersion: v2\nname: lib\nversion: 1.0.0\ntype: library\n"},
			[]string{"chart lib 1.0.0 is a library"},
		},
		"packed without dependency": {
			map[string]string{"Chart.yaml": "apiVersion: v2\nname: x\nversion: 1.0.0\ndependencies: [{name: redis, version: 1.x, repository: https://x.test}]\n"},
			[]string{"chart x 1.0.0 was packed without its dependencies (redis)"},
		},
		"too new": {
			map[string]string{"Chart.yaml": "apiVersion: v2\nname: x\nversion: 1.0.0\nkubeVersion: '>=1.40'\n"},
			[]string{"requires Kubernetes >=1.40, but the cluster has v1.36.3"},
		},
		"values of a subchart": {
			map[string]string{"values.yaml": "sub: canary-value\n", "charts/sub/Chart.yaml": "apiVersion: v2\nname: sub\nversion: 1.0.0\n"},
			[]string{"chart demo 1.0.0", "mapping"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := new(Engine).Render(t.Context(), request(chartOf(t, test.files)))
			if err == nil {
				t.Fatal("it rendered")
			}
			contains(t, err.Error(), test.want...)
			if strings.Contains(err.Error(), "canary") || strings.Contains(err.Error(), "\n") {
				t.Errorf("the message shows too much: %v", err)
			}
		})
	}
}

func TestSchemaNamesChartAndField(t *testing.T) {
	for name, test := range map[string]struct {
		values map[string]any
		want   []string
	}{
		"type":    {map[string]any{"port": "http-canary"}, []string{"strict: values.port is a string, not an integer"}},
		"pattern": {map[string]any{"password": "CANARY-9f"}, []string{"strict: values.password does not match the pattern"}},
		"enum":    {map[string]any{"mode": "canary"}, []string{"strict: values.mode must be one of [fast safe]"}},
		"unknown": {map[string]any{"prot": 1}, []string{"strict: values has unknown fields: prot"}},
		"range":   {map[string]any{"port": 70000}, []string{"strict: values.port does not satisfy maximum"}},
	} {
		t.Run(name, func(t *testing.T) {
			req := request(chartOf(t, fixture(t, "strict")))
			req.Values = test.values
			_, err := new(Engine).Render(t.Context(), req)
			if _, ok := errors.AsType[*ValuesError](err); !ok {
				t.Fatalf("got %v", err)
			}
			contains(t, err.Error(), append(test.want, "chart strict 0.1.0 does not accept the values")...)
			if strings.Contains(strings.ToLower(err.Error()), "canary") {
				t.Errorf("the value is shown: %v", err)
			}
			req.SkipSchemaValidation = true
			rendered(t, req)
		})
	}
}

func TestSchemaReferencesAreNotRead(t *testing.T) {
	req := request(chartOf(t, fixture(t, "strict")))
	req.Values = map[string]any{"local": "anything", "remote": 5}
	contains(t, strings.Join(manifests.Lines(rendered(t, req).Warnings), "\n"), "refers to file:///etc/passwd, which is not read",
		"refers to http://127.0.0.1:1/schema.json")
}

// The child process could reach the network, so the functions must not.
func TestHostNamesAreNotResolved(t *testing.T) {
	result := rendered(t, request(chartOf(t, map[string]string{"templates/a.yaml": configMap + `data: {x: "<{{ getHostByName "localhost" }}>"}`})))
	contains(t, fmt.Sprint(result.Objects[0].Object["data"], result.Warnings), "x:<>", "looks up the address of a host name")
}

// Values from Secrets can get into error messages through templates.
func TestSecretsStayOutOfMessagesAndLogs(t *testing.T) {
	const canary = "canary-5e1f"
	var logged bytes.Buffer
	previous := log.Writer()
	log.SetOutput(&logged)
	defer log.SetOutput(previous)
	for name, files := range map[string]map[string]string{
		"fail":   {"templates/a.yaml": `{{ fail (printf "bad password %s" .Values.password) }}`},
		"tpl":    {"templates/a.yaml": `{{ tpl (printf "{{ %s" .Values.password) . }}`},
		"yaml":   {"templates/a.yaml": configMap + "data: {{ .Values.password }}: {{ .Values.password }}: x\n"},
		"text":   {"templates/a.yaml": "{{ .Values.password }}"},
		"lookup": {"templates/a.yaml": `{{ $x := lookup "v1" "Secret" "ns" .Values.password }}` + configMap},
		"table":  {"templates/a.yaml": configMap, "values.yaml": "password: {a: {b: 1}}\nother: " + canary + "\n"},
	} {
		req := request(chartOf(t, files))
		req.Values = map[string]any{"password": canary, "other": map[string]any{"x": canary}}
		req.Redact = []string{canary}
		result, err := new(Engine).Render(t.Context(), req)
		if err != nil && strings.Contains(err.Error(), canary) {
			t.Errorf("%s: the error shows the secret: %v", name, err)
		}
		if result != nil && strings.Contains(strings.Join(manifests.Lines(result.Warnings), "\n"), canary) {
			t.Errorf("%s: a warning shows the secret: %v", name, result.Warnings)
		}
		if (name == "fail" || name == "tpl" || name == "yaml" || name == "text") && err == nil {
			t.Errorf("%s rendered", name)
		}
	}
	if strings.Contains(logged.String(), canary) {
		t.Errorf("the log shows the secret: %s", logged.String())
	}
	log.Print("others still log")
	contains(t, logged.String(), "others still log")
}

// Each template is finite, and only a little too much for its limit.
func TestLimitsEndARendering(t *testing.T) {
	countdown := func(call string, from int) string {
		return fmt.Sprintf(`{{ define "a" }}{{ if . }}{{ %s "a" (sub . 1) }}{{ end }}{{ end }}{{ template "a" %d }}`, call, from)
	}
	for name, test := range map[string]struct {
		template string
		limits   limits
		want     string
	}{
		"time":     {`{{ range 20000000 }}{{ end }}`, limits{RenderTime: 20 * time.Millisecond}, "of CPU time"},
		"memory":   {`{{ len (repeat 200000000 "x") }}`, limits{Memory: 128 << 20}, "needs more than 128 MiB of memory"},
		"stack":    {countdown("template", 60_000), limits{}, tooDeep},
		"includes": {countdown("include", 1_010), limits{}, tooDeep},
	} {
		t.Run(name, func(t *testing.T) {
			req := request(chartOf(t, map[string]string{"templates/a.yaml": test.template}))
			req.limits = test.limits
			_, err := new(Engine).Render(t.Context(), req)
			if !errors.Is(err, chart.ErrLimit) || Temporary(err) || len(err.Error()) > 500 {
				t.Fatalf("got %v", err)
			}
			contains(t, err.Error(), "chart demo 1.0.0: ", test.want)
		})
	}
}

// A rendering whose child process was killed or got no CPU time is worth a retry.
func TestLostChildIsTemporary(t *testing.T) {
	j := &job{Chart: &chart.Chart{Name: "web"}}
	if err := j.stopped(subprocess.ErrUnavailable); !Temporary(err) || errors.Is(err, chart.ErrLimit) {
		t.Errorf("got %v", err)
	}
}

func TestCanceledRenderingEnds(t *testing.T) {
	ctx, cancel := context.WithCancelCause(t.Context())
	enough := errors.New("enough")
	timer := time.AfterFunc(50*time.Millisecond, func() { cancel(enough) })
	defer timer.Stop()
	_, err := new(Engine).Render(ctx, request(chartOf(t, map[string]string{"templates/a.yaml": `{{ range 100000000 }}{{ end }}`})))
	if !errors.Is(err, enough) {
		t.Fatalf("got %v", err)
	}
}

func TestOutputIsLimited(t *testing.T) {
	req := request(chartOf(t, map[string]string{"templates/a.yaml": configMap + `data: {x: "{{ repeat 3000 "x" }}"}`}))
	req.limits = limits{OutputBytes: 1000}
	if _, err := new(Engine).Render(t.Context(), req); !errors.Is(err, chart.ErrLimit) {
		t.Fatalf("got %v", err)
	}
}

func TestNamesAreChecked(t *testing.T) {
	for _, change := range []func(*Request){
		func(r *Request) { r.ReleaseName = "" },
		func(r *Request) { r.ReleaseName = "Upper" },
		func(r *Request) { r.ReleaseName = strings.Repeat("a", 54) },
		func(r *Request) { r.Namespace = "a/b" },
		func(r *Request) { r.KubeVersion = "newest" },
	} {
		req := request(chartOf(t, map[string]string{"templates/a.yaml": configMap}))
		change(&req)
		var invalid *chart.InvalidError
		if _, err := new(Engine).Render(t.Context(), req); !errors.As(err, &invalid) {
			t.Errorf("%+v: got %v", req.ReleaseName, err)
		}
	}
}

func TestPackedDependencyMayHaveAnotherVersion(t *testing.T) {
	files := map[string]string{
		"Chart.yaml":            "apiVersion: v2\nname: x\nversion: 1.0.0\ndependencies: [{name: sub, version: 2.x}]\n",
		"charts/sub/Chart.yaml": "apiVersion: v2\nname: sub\nversion: 1.0.0\n",
	}
	if _, err := new(Engine).Render(t.Context(), request(chartOf(t, files))); err != nil {
		t.Fatal(err)
	}
}
