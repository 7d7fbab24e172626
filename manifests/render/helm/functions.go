package helm

import (
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"text/template"
	"time"

	"github.com/Masterminds/sprig/v3"

	"github.com/refloat-dev/refloat/manifests"
)

// functions replaces the engine's functions that access a cluster, a network or a clock. The engine
// has none that read the environment or files outside the chart.
func (o *observations) functions(now time.Time) template.FuncMap {
	own := template.FuncMap{
		"lookup": func(apiVersion, kind, namespace, name string) (map[string]any, error) {
			found := map[string]any{}
			if text, exists := o.existing[manifests.ID{Kind: kind, Namespace: namespace, Name: name}]; exists && apiVersion == "v1" {
				err := json.Unmarshal(text, &found)
				return found, err
			}
			o.lookup(apiVersion, kind, namespace, name)
			return found, nil
		},
		"getHostByName": func(string) string {
			o.names = true
			return ""
		},
		"now": func() time.Time {
			o.clock = true
			return now
		},
	}
	recordCalls(own, &o.clock, "ago", "durationRound", "date", "dateInZone", "date_in_zone", "htmlDate", "htmlDateInZone")
	recordCalls(own, &o.chance, "randAlphaNum", "randAlpha", "randAscii", "randNumeric", "randBytes", "randInt", "shuffle", "uuidv4")
	return own
}

// recordCalls adds functions of sprig, each of which sets a flag when a template calls it.
func recordCalls(to template.FuncMap, called *bool, names ...string) {
	all := sprig.GenericFuncMap()
	for _, name := range names {
		original := reflect.ValueOf(all[name])
		to[name] = reflect.MakeFunc(original.Type(), func(args []reflect.Value) []reflect.Value {
			*called = true
			return original.Call(args)
		}).Interface()
	}
}

// quickCertificates returns the functions that create certificates, with ECDSA keys. A second run only has to differ from
// the first, and an RSA key takes as long as all templates of a large chart.
func quickCertificates() template.FuncMap {
	all, quick := sprig.GenericFuncMap(), template.FuncMap{}
	newKey, _ := all["genPrivateKey"].(func(string) string)
	for _, name := range []string{"genCA", "genSelfSignedCert", "genSignedCert"} { // their types are not exported
		quick[name] = reflect.MakeFunc(reflect.TypeOf(all[name]), func(args []reflect.Value) []reflect.Value {
			return reflect.ValueOf(all[name+"WithKey"]).Call(append(args, reflect.ValueOf(newKey("ecdsa"))))
		}).Interface()
	}
	return quick
}

// observations record what a chart requested besides its values.
type observations struct {
	// existing is as in job, and missed as in output.
	existing map[manifests.ID][]byte
	missed   []manifests.ID
	lookups  []string
	names    bool
	// clock and chance are as in output.
	clock, chance bool
}

func (o *observations) lookup(apiVersion, kind, namespace, name string) {
	what := strings.TrimSpace(apiVersion + " " + kind)
	switch {
	case name != "" && namespace != "":
		what += " " + namespace + "/" + name
	case name != "":
		what += " " + name
	case namespace != "":
		what += " in " + namespace
	}
	const most = 100
	what = printable(what)
	if len(o.lookups) >= most || slices.Contains(o.lookups, what) {
		return
	}
	o.lookups = append(o.lookups, what)
	if apiVersion == "v1" && (kind == "Secret" || kind == "ConfigMap") && name != "" {
		o.missed = append(o.missed, manifests.ID{Kind: kind, Namespace: namespace, Name: name})
	}
}

func (o *observations) warnings(chart string) []string {
	var all []string
	for _, what := range o.lookups {
		all = append(all, fmt.Sprintf("%s looks up %s in the cluster: it is rendered as if this did not exist, as on a new cluster", chart, what))
	}
	if o.names {
		all = append(all, chart+" looks up the address of a host name: the result is empty, as in Helm by default")
	}
	slices.Sort(all)
	return all
}
