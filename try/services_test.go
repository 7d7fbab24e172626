package try

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/apply"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/recovery/report"
)

func TestServiceRanges(t *testing.T) {
	service := func(spec string) string { return "{apiVersion: v1, kind: Service, spec: {" + spec + "}}\n" }
	cidr := func(name, cidrs string) string {
		return "{apiVersion: networking.k8s.io/v1, kind: ServiceCIDR, metadata: {name: " + name + "}, spec: {cidrs: [" + cidrs + "]}}\n"
	}
	dns := service("clusterIP: 10.43.0.10, clusterIPs: [10.43.0.10]")
	for name, test := range map[string]struct{ objects, ranges, twice string }{
		"no address":          {service("clusterIP: None") + service("clusterIP: 127.0.0.1"), "10.96.0.0/16", ""},
		"one address":         {dns, "10.32.0.0/12", ""},
		"the same twice":      {dns + service("clusterIP: 10.43.0.10"), "10.32.0.0/12", "10.43.0.10"},
		"far apart":           {dns + service("clusterIP: 172.20.0.10"), "10.32.0.0/12", ""},
		"both families":       {service("clusterIPs: ['fd00:43::a', 10.43.0.10]"), "10.32.0.0/12 fd00:43::/108", ""},
		"IPv6, no address":    {service("ipFamilies: [IPv6]"), "10.96.0.0/16 fd00:10:96::/108", ""},
		"two stacks required": {service("ipFamilyPolicy: RequireDualStack"), "10.96.0.0/16 fd00:10:96::/108", ""},
		"a further range":     {service("clusterIP: 172.20.0.10") + dns + cidr("more", "172.20.0.0/24"), "10.32.0.0/12", ""},
		"the range is in Git": {dns + cidr("kubernetes", "10.43.0.0/16"), "10.43.0.0/16", ""},
	} {
		var objects []manifests.Object
		for line := range strings.Lines(test.objects) {
			u := &unstructured.Unstructured{}
			if err := yaml.Unmarshal([]byte(line), &u.Object); err != nil {
				t.Fatal(err)
			}
			objects = append(objects, manifests.Object{Unstructured: u})
		}
		if got := servicesOf(objects); strings.Join(got.Ranges, " ") != test.ranges || strings.Join(got.Twice, " ") != test.twice {
			t.Errorf("%s: %+v", name, got)
		}
	}
}

func TestFlagsOfTheSandboxGiveNoNo(t *testing.T) {
	for message, want := range map[string]Verdict{
		"failed to allocate IP 10.43.0.10: provided IP is already allocated":                       No,
		"failed to allocate IP 10.32.0.1: provided IP is already allocated":                        Unknown,
		"failed to allocate IP 172.20.0.10: the provided network does not match the current range": Unknown,
		`ServiceCIDR.networking.k8s.io "kubernetes" is invalid: spec.cidrs[0]: field is immutable`: Unknown,
		"spec.ports[0].nodePort: Invalid value: 80: provided port is not in the valid range":       Unknown,
		"spec.ports[0].port: Invalid value: 70000: must be between 1 and 65535, inclusive":         No,
	} {
		c := Linted([]string{"."}, &lint.Report{}, nil)
		c.Sandbox.Services = Services{Ranges: []string{"10.32.0.0/12"}, Twice: []string{"10.43.0.10"}}
		refused := report.Object{Failed: true, Attempts: 1, Rejection: string(apply.RejectionInvalid), Message: message}
		c.Drilled(&report.Report{Waves: []report.Wave{{Objects: []report.Object{refused}}}}, "v1.36.3", 0)
		if c.Verdict != want || strings.Contains(c.Findings[0].Message, "The sandbox may be the reason") != (want == Unknown) {
			t.Errorf("%s: %s, %+v", message, c.Verdict, c.Findings)
		}
	}
}
