package cluster

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/validate/content"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/apimachinery/pkg/types"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/version"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/metadata"
	"k8s.io/client-go/rest"
)

// writeTimeout limits one write. The API server itself stops after 60 seconds, so this only
// affects dead connections.
const writeTimeout = 75 * time.Second

// Client is a client for one cluster. It is safe for concurrent use. Call Close when it is no
// longer needed.
type Client struct {
	writer   *rest.RESTClient
	reader   *rest.RESTClient
	objects  dynamic.Interface
	metadata metadata.Interface
	config   *rest.Config
	reads    *lane
	writes   *lane
}

// New returns a client without sending a request. It disables the client-side rate limits of
// the configuration, because they do not adapt to the server. Callers limit the number of
// requests in flight.
func New(config *rest.Config) (*Client, error) {
	if config == nil {
		return nil, errors.New("no configuration for the cluster")
	}
	c := &Client{config: rest.CopyConfig(config)}
	c.config.QPS, c.config.Burst, c.config.RateLimiter = -1, 0, nil
	c.config.WarningHandler = rest.NoWarnings{}
	if c.config.UserAgent == "" {
		// The user agent identifies Refloat in audit logs.
		c.config.UserAgent = rest.DefaultKubernetesUserAgent()
	}
	c.config.ContentType, c.config.AcceptContentTypes = runtime.ContentTypeJSON, runtime.ContentTypeJSON
	var err error
	if c.reads, err = newLane(c.config); err != nil {
		return nil, err
	}
	if c.writes, err = newLane(c.config); err != nil {
		return nil, err
	}
	if c.writer, err = newRESTClient(c.config, c.writes.client); err != nil {
		return nil, err
	}
	if c.reader, err = newRESTClient(c.config, c.reads.client); err != nil {
		return nil, err
	}
	if c.objects, err = dynamic.NewForConfigAndClient(c.config, c.reads.client); err != nil {
		return nil, fmt.Errorf("create a client for objects: %w", err)
	}
	if c.metadata, err = metadata.NewForConfigAndClient(c.config, c.reads.client); err != nil {
		return nil, fmt.Errorf("create a client for metadata: %w", err)
	}
	return c, nil
}

func newRESTClient(config *rest.Config, client *http.Client) (*rest.RESTClient, error) {
	scheme := runtime.NewScheme()
	metav1.AddToGroupVersion(scheme, schema.GroupVersion{Version: "v1"})
	own := rest.CopyConfig(config)
	own.GroupVersion = &schema.GroupVersion{}
	own.NegotiatedSerializer = serializer.NewCodecFactory(scheme).WithoutConversion()
	own.APIPath = "/"
	w, err := rest.RESTClientForConfigAndClient(own, client)
	if err != nil {
		return nil, fmt.Errorf("create a REST client: %w", err)
	}
	return w, nil
}

// Close closes all connections.
func (c *Client) Close() {
	c.reads.close()
	c.writes.close()
}

// Write is a request to write one object.
type Write struct {
	Resource        Resource
	Namespace, Name string
	// Body is the result of the function Body.
	Body []byte
	// Manager is the field manager.
	Manager string
	// DryRun validates the request without storing the object.
	DryRun bool
	// Answer is true if the caller needs the response. Otherwise, it is not decoded.
	Answer bool
}

// Apply sends one server-side apply request that takes over conflicting fields. It returns the
// error of the API server (see apimachinery's api/errors) or of the connection.
func (c *Client) Apply(ctx context.Context, w Write) (*unstructured.Unstructured, error) {
	r := c.writer.Patch(types.ApplyYAMLPatchType).
		AbsPath(w.Resource.path(w.Namespace, w.Name)).
		Param("force", "true")
	// Server-side apply rejects unknown fields in every mode. The strict one also parses the body again, to find duplicate
	// keys, which Body cannot write. That is slow for the large schemas of a CRD.
	if w.Resource.Group == "apiextensions.k8s.io" {
		return c.send(ctx, r, w, metav1.FieldValidationIgnore)
	}
	return c.send(ctx, r, w, metav1.FieldValidationStrict)
}

// Create sends one create request. Use it for objects that the API accepts but server-side
// apply rejects.
func (c *Client) Create(ctx context.Context, w Write) (*unstructured.Unstructured, error) {
	r := c.writer.Post().
		AbsPath(w.Resource.path(w.Namespace, "")).
		SetHeader("Content-Type", runtime.ContentTypeJSON)
	return c.send(ctx, r, w, metav1.FieldValidationStrict)
}

// Replace sends one update request.
func (c *Client) Replace(ctx context.Context, w Write) (*unstructured.Unstructured, error) {
	r := c.writer.Put().
		AbsPath(w.Resource.path(w.Namespace, w.Name)).
		SetHeader("Content-Type", runtime.ContentTypeJSON)
	return c.send(ctx, r, w, metav1.FieldValidationStrict)
}

func (c *Client) send(ctx context.Context, r *rest.Request, w Write, validation string) (*unstructured.Unstructured, error) {
	if err := w.validate(); err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, writeTimeout)
	defer cancel()
	r.Param("fieldManager", w.Manager).
		Param("fieldValidation", validation).
		MaxRetries(0).
		Body(w.Body)
	if w.DryRun {
		r.Param("dryRun", metav1.DryRunAll)
	}
	result := r.Do(ctx)
	// Error decodes the server's message. Raw does not.
	if err := result.Error(); err != nil {
		return nil, err
	}
	raw, err := result.Raw()
	if err != nil {
		return nil, err
	}
	if !w.Answer {
		return nil, nil
	}
	u := &unstructured.Unstructured{}
	if err := u.UnmarshalJSON(raw); err != nil {
		return nil, fmt.Errorf("decode the API server's answer: %w", err)
	}
	return u, nil
}

// InvalidNameError reports a name that must not be part of a request path. For example, "../x"
// would address a different object.
type InvalidNameError struct {
	Field, Name, Reason string
}

func (e *InvalidNameError) Error() string {
	return fmt.Sprintf("metadata.%s: %q %s", e.Field, e.Name, e.Reason)
}

func (w Write) validate() error {
	parts := map[string]string{"name": w.Name}
	if w.Resource.Namespaced {
		parts["namespace"] = w.Namespace
	}
	for field, value := range parts {
		if value == "" {
			return &InvalidNameError{Field: field, Reason: "must not be empty"}
		}
		if reasons := content.IsPathSegmentName(value); len(reasons) > 0 {
			return &InvalidNameError{Field: field, Name: value, Reason: reasons[0]}
		}
	}
	return nil
}

// Version returns the Kubernetes version of the API server, such as v1.36.3.
func (c *Client) Version(ctx context.Context) (string, error) {
	raw, err := c.writer.Get().AbsPath("/version").Do(ctx).Raw()
	if err != nil {
		return "", fmt.Errorf("read the version of the API server: %w", err)
	}
	info := version.Info{}
	if err := json.Unmarshal(raw, &info); err != nil {
		return "", errors.New("read the version of the API server: its answer is not JSON")
	}
	return info.GitVersion, nil
}

// Patch sends a JSON merge patch to an object, or to its subresource. The server drops fields that it does not know.
func (c *Client) Patch(ctx context.Context, w Write, subresource ...string) error {
	ctx, cancel := context.WithTimeout(ctx, writeTimeout)
	defer cancel()
	o := metav1.PatchOptions{FieldManager: w.Manager, FieldValidation: metav1.FieldValidationIgnore}
	_, err := c.resource(w.Resource, w.Namespace).Patch(ctx, w.Name, types.MergePatchType, w.Body, o, subresource...)
	return err
}

// Get reads one object without a cache.
func (c *Client) Get(ctx context.Context, r Resource, namespace, name string) (*unstructured.Unstructured, error) {
	return c.resource(r, namespace).Get(ctx, name, metav1.GetOptions{})
}

func (c *Client) resource(r Resource, namespace string) dynamic.ResourceInterface {
	if r.Namespaced {
		return c.objects.Resource(r.GroupVersionResource).Namespace(namespace)
	}
	return c.objects.Resource(r.GroupVersionResource)
}

// Probe checks whether the API server serves the resource. A watch from the returned resource
// version shows all objects that are created after this call.
func (c *Client) Probe(ctx context.Context, r Resource) (resourceVersion string, err error) {
	list, err := c.metadata.Resource(r.GroupVersionResource).List(ctx, metav1.ListOptions{Limit: 1})
	if err != nil {
		return "", fmt.Errorf("list %s: %w", r, err)
	}
	return list.ResourceVersion, nil
}

// pageSize limits how many objects one response has. Metadata is read in pages of four times this size.
const pageSize = 250

// List calls each for every object of a resource, page by page. It reads the current state (a
// quorum read) and returns the resource version of the list.
func (c *Client) List(ctx context.Context, r Resource, each func(*unstructured.Unstructured) error) (string, error) {
	o := metav1.ListOptions{Limit: pageSize}
	return pages(ctx, r, &o, func() (metav1.ListInterface, error) {
		page, err := c.readPage(ctx, r, o)
		if err != nil {
			return nil, err
		}
		for _, item := range page.Items {
			u := &unstructured.Unstructured{}
			if err := utiljson.Unmarshal(item, &u.Object); err != nil {
				return nil, fmt.Errorf("decode the API server's answer: %w", err)
			}
			if u.GetKind() == "" && u.GetAPIVersion() == "" { // lists of built-in kinds have the type only once
				u.SetAPIVersion(page.APIVersion)
				u.SetKind(strings.TrimSuffix(page.Kind, "List"))
			}
			if err := each(u); err != nil {
				return nil, err
			}
		}
		return page, nil
	})
}

// rawPage is a page whose objects are not decoded yet. The dynamic client would decode all of them at once, and twice.
type rawPage struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata"`
	Items           []json.RawMessage `json:"items"`
}

func (c *Client) readPage(ctx context.Context, r Resource, o metav1.ListOptions) (*rawPage, error) {
	r.Namespaced = false // the path for all namespaces
	result := c.reader.Get().AbsPath(r.path("", "")).
		SpecificallyVersionedParams(&o, metav1.ParameterCodec, metav1.SchemeGroupVersion).
		Do(ctx)
	if err := result.Error(); err != nil {
		return nil, err
	}
	raw, _ := result.Raw() // Error has returned its error
	page := &rawPage{}
	if err := utiljson.Unmarshal(raw, page); err != nil {
		return nil, fmt.Errorf("decode the API server's answer: %w", err)
	}
	if page.Kind == "" || page.Kind == "Status" { // it must not count as an empty list
		return nil, errors.New("the API server's answer is not a list")
	}
	return page, nil
}

// ListMetadata is like List but reads only metadata.
func (c *Client) ListMetadata(ctx context.Context, r Resource, each func(*metav1.PartialObjectMetadata) error) (string, error) {
	o := metav1.ListOptions{Limit: 4 * pageSize}
	return pages(ctx, r, &o, func() (metav1.ListInterface, error) {
		list, err := c.metadata.Resource(r.GroupVersionResource).List(ctx, o)
		if err != nil {
			return nil, err
		}
		for i := range list.Items {
			if err := each(&list.Items[i]); err != nil {
				return nil, err
			}
		}
		return list, nil
	})
}

// maxPages protects against a server that never ends a list.
const maxPages = 100_000

func pages(ctx context.Context, r Resource, o *metav1.ListOptions, page func() (metav1.ListInterface, error)) (string, error) {
	for range maxPages {
		if err := ctx.Err(); err != nil {
			return "", err
		}
		list, err := page()
		if err != nil {
			if token := resumable(err); token != "" && token != o.Continue {
				o.Continue = token
				continue
			}
			return "", fmt.Errorf("list %s: %w", r, err)
		}
		o.Continue = list.GetContinue()
		if o.Continue == "" {
			return list.GetResourceVersion(), nil
		}
	}
	return "", fmt.Errorf("list %s: it did not end after %s pages", r, strconv.Itoa(maxPages))
}

// ListSome reads one page of objects in one namespace, at most options.Limit.
func (c *Client) ListSome(ctx context.Context, r Resource, namespace string, o metav1.ListOptions) ([]unstructured.Unstructured, error) {
	list, err := c.resource(r, namespace).List(ctx, o)
	if err != nil {
		return nil, fmt.Errorf("list %s: %w", r, err)
	}
	return list.Items, nil
}

// Delete deletes an object and its dependents, but only if the object still has this UID.
func (c *Client) Delete(ctx context.Context, r Resource, namespace, name string, uid types.UID) error {
	if uid == "" {
		return errors.New("cannot delete an object without its UID, because it may have been replaced")
	}
	policy := metav1.DeletePropagationBackground
	return c.resource(r, namespace).Delete(ctx, name, metav1.DeleteOptions{
		Preconditions: &metav1.Preconditions{UID: &uid}, PropagationPolicy: &policy,
	})
}
