package lightapi

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/discovery"

	"github.com/refloat-dev/refloat/api/keys"
)

// Server is the API server of one cluster.
type Server struct {
	store
	builtin *Builtin
}

// New returns the server of a new cluster with simulated nodes.
func New(builtin *Builtin) *Server {
	s := &Server{builtin: builtin, store: store{objects: map[schema.GroupResource]map[string]*object{}, changed: make(chan struct{})}}
	for _, name := range []string{"default", "kube-system", "kube-public", "kube-node-lease"} {
		s.add("namespaces", "Namespace", name)
	}
	return s
}

// AddNode adds a node that is Ready.
func (s *Server) AddNode(name string) { s.add("nodes", "Node", name) }

func (s *Server) add(resource, kind, name string) {
	c, _ := contentOf(fmt.Appendf(nil, `{"apiVersion":"v1","kind":%q,"metadata":{"labels":{%q:"true"}}}`,
		kind, keys.LabelSimulated)) // it is valid
	s.put(target{GroupResource: schema.GroupResource{Resource: resource}, name: name}, c, "kube-apiserver", false)
}

// target is what the path of a request names.
type target struct {
	schema.GroupResource
	version, namespace, name, subresource string
}

func (t target) key() string { return t.namespace + "/" + t.name }

func targetOf(path string) (t target) {
	parts := append(strings.Split(path, "/")[1:], make([]string, 8)...)
	if parts[0] == "apis" {
		t.Group, parts = parts[1], parts[1:]
	}
	if t.version, parts = parts[1], parts[2:]; parts[0] == "namespaces" && parts[2] != "" {
		t.namespace, parts = parts[1], parts[2:]
	}
	t.Resource, t.name, t.subresource = parts[0], parts[1], parts[2]
	return t
}

// ServeHTTP implements http.Handler.
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	body, failure := s.answer(w, r)
	if failure != nil {
		failure.ErrStatus.TypeMeta = metav1.TypeMeta{APIVersion: "v1", Kind: "Status"}
		w.WriteHeader(int(failure.ErrStatus.Code))
		body, _ = json.Marshal(failure.ErrStatus) // it has only plain fields
	}
	_, _ = w.Write(body) // the client may be gone
}

func (s *Server) answer(w http.ResponseWriter, r *http.Request) ([]byte, *apierrors.StatusError) {
	at := targetOf(r.URL.Path)
	switch path := r.URL.Path; {
	case path == "/", path == "/readyz", path == "/livez":
		return []byte("ok"), nil
	case path == "/version":
		return s.builtin.version, nil
	case path == "/api":
		w.Header().Set("Content-Type", discovery.AcceptV2)
		return s.builtin.core, nil
	case path == "/apis":
		w.Header().Set("Content-Type", discovery.AcceptV2)
		body, _ := json.Marshal(s.groups()) // it has only plain fields
		return body, nil
	case at.subresource == "token":
		return []byte(`{"apiVersion":"authentication.k8s.io/v1","kind":"TokenRequest",` +
			`"spec":{"expirationSeconds":3600},"status":{"token":"any"}}`), nil
	case at.Resource == "selfsubjectaccessreviews":
		return []byte(`{"apiVersion":"authorization.k8s.io/v1","kind":"SelfSubjectAccessReview","status":{"allowed":true}}`), nil
	case s.kindOf(at.GroupResource) == "" || at.subresource != "":
		return nil, apierrors.NewNotFound(at.GroupResource, at.name)
	case r.Method == http.MethodGet && at.name == "":
		return s.collection(w, r, at)
	}
	return s.single(r, at)
}

func onlyMetadata(r *http.Request) bool {
	return strings.Contains(r.Header.Get("Accept"), "as=PartialObjectMetadata")
}

func (s *Server) single(r *http.Request, at target) ([]byte, *apierrors.StatusError) {
	if r.Method == http.MethodPost || r.Header.Get("Content-Type") == string(types.ApplyYAMLPatchType) {
		return s.write(r, at)
	}
	o := s.get(at)
	switch {
	case o == nil:
		return nil, apierrors.NewNotFound(at.GroupResource, at.name)
	case r.Method == http.MethodDelete:
		s.remove(at)
	case r.Method != http.MethodGet:
		return nil, apierrors.NewMethodNotSupported(at.GroupResource, r.Method)
	}
	return o.encode(onlyMetadata(r)), nil
}

func (s *Server) write(r *http.Request, at target) ([]byte, *apierrors.StatusError) {
	body, err := io.ReadAll(io.LimitReader(r.Body, 3<<20))
	var c *content
	if err == nil {
		c, err = contentOf(body)
	}
	if err != nil {
		return nil, apierrors.NewBadRequest(err.Error())
	}
	if at.name = cmp.Or(at.name, c.Metadata.Name); r.Method == http.MethodPost && s.get(at) != nil {
		return nil, apierrors.NewAlreadyExists(at.GroupResource, at.name)
	}
	return s.put(at, c, r.URL.Query().Get("fieldManager"), r.URL.Query().Has("dryRun")).encode(false), nil
}

// collection answers a list in one page, or a watch.
func (s *Server) collection(w http.ResponseWriter, r *http.Request, at target) ([]byte, *apierrors.StatusError) {
	query := r.URL.Query()
	byLabel, err := labels.Parse(query.Get("labelSelector"))
	byField, fieldErr := fields.ParseSelector(query.Get("fieldSelector"))
	if err != nil || fieldErr != nil || query.Has("sendInitialEvents") { // a client then sends a list
		return nil, apierrors.NewBadRequest("the options are not supported")
	}
	selects := func(o *object) bool {
		m := &o.metadata
		return o.resource == at.GroupResource && (at.namespace == "" || at.namespace == m.Namespace) && byLabel.Matches(labels.Set(m.Labels)) &&
			byField.Matches(fields.Set{"metadata.name": m.Name, "metadata.namespace": m.Namespace})
	}
	if query.Get("watch") != "" {
		version, _ := strconv.Atoi(query.Get("resourceVersion")) // without one, all changes stand in for the objects
		s.watch(w, r, version, selects)
		return nil, nil
	}
	all, version := s.list(at.GroupResource)
	var items [][]byte
	for _, key := range slices.Sorted(maps.Keys(all)) {
		if selects(all[key]) {
			items = append(items, all[key].encode(onlyMetadata(r)))
		}
	}
	apiVersion, kind := schema.GroupVersion{Group: at.Group, Version: at.version}.String(), s.kindOf(at.GroupResource)
	if onlyMetadata(r) {
		apiVersion, kind = "meta.k8s.io/v1", "PartialObjectMetadata"
	}
	return fmt.Appendf(nil, `{"apiVersion":%q,"kind":"%sList","metadata":{"resourceVersion":"%d"},"items":[%s]}`,
		apiVersion, kind, version, bytes.Join(items, []byte(","))), nil
}

func (s *Server) watch(w http.ResponseWriter, r *http.Request, version int, selects func(*object) bool) {
	for {
		changes, next := s.after(version)
		version += len(changes)
		for _, c := range changes {
			if selects(c.object) {
				fmt.Fprintf(w, `{"type":%q,"object":%s}`+"\n", c.how, c.object.encode(onlyMetadata(r)))
			}
		}
		if http.NewResponseController(w).Flush() != nil {
			return
		}
		select {
		case <-next:
		case <-r.Context().Done():
			return
		}
	}
}
