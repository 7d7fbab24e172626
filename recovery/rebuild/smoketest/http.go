package smoketest

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
)

const (
	// requestTimeout limits one request, and pause is the time between two. Nothing reports when a service begins to work.
	requestTimeout = 10 * time.Second
	pause          = time.Second
)

func (r Runner) url(ctx context.Context, check v1beta1.Check) (string, error) {
	client := httpclient.NewPlainClient(httpclient.Options{})
	defer client.CloseIdleConnections()
	return untilAnswered(ctx, *client, strings.ReplaceAll(check.URL, "${CLUSTER_NAME}", r.Cluster), recovery.CheckTimeout(check))
}

func (r Runner) service(ctx context.Context, check v1beta1.Check) (string, error) {
	client, err := rest.HTTPClientFor(r.Config)
	if err != nil {
		return "", err
	}
	server, _, err := rest.DefaultServerUrlFor(r.Config)
	if err != nil {
		return "", err
	}
	s := check.Service
	address := fmt.Sprintf("%s/api/v1/namespaces/%s/services/%s:%d/proxy/%s",
		strings.TrimSuffix(server.String(), "/"), check.Namespace, s.Name, s.Port, strings.TrimPrefix(s.Path, "/"))
	return untilAnswered(ctx, *client, address, recovery.CheckTimeout(check))
}

// untilAnswered repeats a request until it is answered with 2xx. It follows no redirect, because the answer of another
// server shows nothing, and the client of a cluster would send its credentials there.
func untilAnswered(ctx context.Context, client http.Client, address string, timeout time.Duration) (string, error) {
	client.Timeout = requestTimeout
	client.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	var last error
	for {
		answer, err := get(ctx, &client, address)
		if err == nil {
			return answer, nil
		}
		if refused, ok := errors.AsType[httpclient.Refusal](err); ok {
			return "", failure(refused)
		}
		if last == nil || ctx.Err() == nil { // a request that was cut off says less than the one before
			last = err
		}
		select {
		case <-ctx.Done():
			return "", failure(fmt.Sprintf("no request succeeded within %s; the last one: %v", text.Duration(timeout), last))
		case <-time.After(pause):
		}
	}
}

// get returns only the status. The address and the body can contain secrets.
func get(ctx context.Context, client *http.Client, address string) (string, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, address, nil)
	if err != nil {
		return "", httpclient.Refusal("its address is invalid")
	}
	response, err := client.Do(request)
	if err != nil {
		return "", httpclient.Unaddressed(err)
	}
	defer response.Body.Close()
	if response.StatusCode/100 != 2 {
		return "", errors.New(httpclient.StatusOf(response))
	}
	return httpclient.StatusOf(response), nil
}
