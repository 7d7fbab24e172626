package try

import (
	"fmt"
	"regexp"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/health/pods"
	"github.com/refloat-dev/refloat/recovery/report"
)

// Sandbox describes how the temporary cluster differs from a real one.
type Sandbox struct {
	// Containers is true if the nodes run containers, and Egress if those can reach other machines.
	Containers, Egress bool
	// Placeholders is true if a bootstrap Secret does not have its real content.
	Placeholders bool
	// Keyless is true if the same is so for encrypted values, which can be in any field.
	Keyless  bool
	Services Services
}

// addUnpulled records the images that could not be pulled. Hooks are only in the waves of a report.
func (c *Cluster) addUnpulled(r *report.Report) {
	for _, wave := range r.Waves {
		for _, o := range wave.Objects {
			c.Unpulled = append(c.Unpulled, o.Unpulled...)
		}
	}
	if v := r.Verification; v != nil {
		for _, f := range v.Details.NotProvable {
			c.Unpulled = append(c.Unpulled, f.Unpulled...)
		}
	}
	if c.Unpulled = text.Distinct(c.Unpulled); len(c.Unpulled) > 0 {
		c.Gaps = append(c.Gaps, text.Count(len(c.Unpulled), "image")+" could not be pulled")
	}
}

// networkError matches what programs print when they cannot reach another machine.
var networkError = regexp.MustCompile(`(?i)dial (tcp|udp)|no such host|unreachable|no route to host|` +
	`timed out|timeout|deadline exceeded|server misbehaving|` +
	`name resolution|(not|unable to|n't) (resolve|connect)|unknownhost|getaddrinfo|ENOTFOUND|EAI_AGAIN|bad address|name or service not known`)

const placeholderCaveat = "--bootstrap-secret creates Secrets without their content; use --bootstrap-file"

// broken describes a workload that fails because of its image or its program; otherwise it returns "".
// certain is false if the sandbox may be the reason. complete is false if the cluster lacks something.
//
// Foreign text: only the output of the container's program shows a network error.
func (s Sandbox) broken(o report.Object, complete bool) (message string, certain bool) {
	message = o.ID + " does not come up: " + o.Message
	cause := pods.Cause(o.Cause)
	badImage := cause == pods.ImageNotFound || cause == pods.ImageInvalid
	caveat := ""
	switch {
	case !s.Containers:
		return "", false
	case badImage && s.Placeholders: // a pull Secret, or a variable in the name
		caveat = placeholderCaveat
	case badImage:
		return message, true
	case cause == pods.NodeAgentCrash:
		caveat = "it uses its node, which differs from a real one"
	case cause != pods.Crash:
		return "", false
	case !complete:
		caveat = "it may need a chart, a CRD or an image that the drill does not have"
	case s.Placeholders:
		caveat = placeholderCaveat
	case s.Egress:
	case networkError.MatchString(o.Message) || !o.OutputShown:
		caveat = "containers cannot reach other machines without --egress"
	default:
		message += ". If it needs other machines, add --egress"
	}
	if caveat != "" {
		return fmt.Sprintf("%s. The sandbox may be the reason: %s", message, caveat), false
	}
	return message, true
}
