package auditlog

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Servers of a case.
const (
	Management = "management"
	// Live is the cluster that existed before the run. Nothing may write to it.
	Live = "live"
	// Workload is the cluster that the run creates.
	Workload = "workload"
	// Receiver gets the calls of hooks. It has no audit log. Its calls are part of the case.
	Receiver = "receiver"
)

// Event is one line of an audit log, with the fields that the rules need.
type Event struct {
	// Server whose log has the event.
	Server string `json:"-"`

	Stage      string `json:"stage"`
	Verb       string `json:"verb"`
	RequestURI string `json:"requestURI"`
	UserAgent  string `json:"userAgent"`
	User       struct {
		Username string `json:"username"`
	} `json:"user"`
	// As is the impersonated user.
	As struct {
		Username string `json:"username"`
	} `json:"impersonatedUser"`
	ObjectRef struct {
		APIGroup, Resource, Namespace, Name, Subresource string
	} `json:"objectRef"`
	ResponseStatus struct {
		Code int `json:"code"`
	} `json:"responseStatus"`
	RequestObject  json.RawMessage  `json:"requestObject"`
	ResponseObject json.RawMessage  `json:"responseObject"`
	Received       metav1.MicroTime `json:"requestReceivedTimestamp"`
	Completed      metav1.MicroTime `json:"stageTimestamp"`
}

// Parse parses one line of an audit log.
func Parse(server string, line []byte) (Event, error) {
	e := Event{Server: server}
	if err := json.Unmarshal(line, &e); err != nil {
		return e, fmt.Errorf("read a line of the audit log of %s: %w", server, err)
	}
	return e, nil
}

// Wrote reports whether the request changed something, or could have.
func (e Event) Wrote() bool {
	switch e.Verb {
	case "create", "update", "patch", "delete", "deletecollection":
	default:
		return false
	}
	uri, err := url.Parse(e.RequestURI)
	if !e.succeeded() || e.ObjectRef.Resource == "" {
		return false
	}
	dryRun := err == nil && uri.Query().Get("dryRun") != ""
	return !dryRun && !strings.HasSuffix(e.ObjectRef.Resource, "reviews")
}

func (e Event) succeeded() bool {
	return e.ResponseStatus.Code >= http.StatusOK && e.ResponseStatus.Code < http.StatusMultipleChoices
}

// is reports whether the request is for a resource, or for a subresource after a slash.
func (e Event) is(resource string) bool {
	have := e.ObjectRef.Resource
	if e.ObjectRef.Subresource != "" {
		have += "/" + e.ObjectRef.Subresource
	}
	return have == resource
}

// name returns the name of the object. For a creation, it is only in the body.
func (e Event) name() string {
	if e.ObjectRef.Name != "" {
		return e.ObjectRef.Name
	}
	return e.object().Name
}

// object returns the metadata from the response, or else from the request.
func (e Event) object() metav1.ObjectMeta {
	for _, raw := range []json.RawMessage{e.ResponseObject, e.RequestObject} {
		var about metav1.PartialObjectMetadata
		if len(raw) > 0 && json.Unmarshal(raw, &about) == nil && about.Name != "" {
			return about.ObjectMeta
		}
	}
	return metav1.ObjectMeta{Name: e.ObjectRef.Name, Namespace: e.ObjectRef.Namespace}
}

// paused reports whether the written object has spec.paused.
func (e Event) paused() bool {
	var o struct{ Spec struct{ Paused bool } }
	return json.Unmarshal(e.ResponseObject, &o) == nil && o.Spec.Paused
}

// Key returns resource/namespace/name. Without a namespace, that part is empty.
func (e Event) Key() string {
	parts := []string{e.ObjectRef.Resource}
	if e.ObjectRef.Namespace != "" && e.ObjectRef.Resource != "namespaces" {
		parts = append(parts, e.ObjectRef.Namespace)
	}
	return strings.Join(append(parts, e.name()), "/")
}

// String returns the request for messages about violations.
func (e Event) String() string {
	resource := e.ObjectRef.Resource
	if e.ObjectRef.Subresource != "" {
		resource += "/" + e.ObjectRef.Subresource
	}
	return fmt.Sprintf("%s of %s %s on %s by %s at %s (%d)", e.Verb, resource, e.name(), e.Server, e.User.Username,
		e.Received.Format("15:04:05.000000"), e.ResponseStatus.Code)
}

// borrowed reports whether the request creates the accounts that Refloat uses in a cluster, or
// requests their tokens.
func (e Event) borrowed() bool {
	if e.is("serviceaccounts/token") {
		return true
	}
	uri, err := url.Parse(e.RequestURI)
	if err != nil || uri.Query().Get("fieldManager") != accessManager {
		return false
	}
	return strings.HasPrefix(e.name(), "refloat-") || strings.HasPrefix(e.name(), "refloat:")
}

// accessManager is the field manager of those accounts.
const accessManager = "refloat-access"

func (e Event) before(other Event) bool { return e.Received.Before(&other.Received) }

func (e Event) after(t time.Time) bool { return e.Received.After(t) }
