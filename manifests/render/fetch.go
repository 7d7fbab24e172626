package render

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"path"
	"regexp"
	"time"

	"github.com/hashicorp/go-retryablehttp"
	"go.yaml.in/yaml/v3"

	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/manifests"
)

// fetchTimeout limits the download of one remote file.
const fetchTimeout = 30 * time.Second

// fetch downloads a remote resource file and replaces its URL. kustomize never sees the URL,
// because its client has no timeout and no size limit, and falls back to running git.
func (s *survey) fetch(ctx context.Context, k *kustomization, dir string, n *yaml.Node) {
	url := shownURL(n.Value)
	if s.r.options.Offline {
		s.faultBy(errors.Join(ErrRemote, manifests.Offline), k.at(n, "resources"), "refers to %q, which is %s", url, manifests.Offline)
		return
	}
	// Two URLs can differ only in a query, which is left out of messages.
	sum := sha256.Sum256([]byte(n.Value))
	content, err := s.r.options.Inputs.File(fmt.Sprintf("file %x", sum), func() ([]byte, error) {
		return download(ctx, n.Value)
	})
	digest := ""
	if err == nil {
		digest = fmt.Sprintf("sha256:%x", sha256.Sum256(content))
	}
	if tell := s.r.options.Downloaded; tell != nil {
		tell(url, digest)
	}
	if err != nil {
		s.faultBy(ErrRemote, k.at(n, "resources"), "refers to %q, which cannot be fetched: %v; copy it into the repository", url, err)
		return
	}
	name := "remote-" + hex.EncodeToString(sum[:8]) + ".yaml"
	file := path.Join(dir, name)
	s.overlay[file] = content
	s.fetched[file] = url
	s.r.warnings.addf("%s:%d: %s was fetched from the network, so the commit does not pin its content", k.file, k.doc.at(n), url)
	n.Value, n.Tag, n.Style = name, "!!str", 0
	k.changed = true
	s.resources.add(file, false)
}

func download(ctx context.Context, address string) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, fetchTimeout)
	defer cancel()
	client := httpclient.NewClient(httpclient.Options{})
	defer client.HTTPClient.CloseIdleConnections()
	req, err := retryablehttp.NewRequestWithContext(ctx, http.MethodGet, address, nil)
	if err != nil {
		return nil, errors.New("it is not a valid URL")
	}
	res, err := client.Do(req)
	if err != nil {
		if ctx.Err() != nil {
			return nil, fmt.Errorf("no answer within %s", fetchTimeout)
		}
		return nil, cause(err)
	}
	defer res.Body.Close()
	if res.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("the server answered %d", res.StatusCode)
	}
	content, err := io.ReadAll(io.LimitReader(res.Body, maxFileBytes+1))
	switch {
	case err != nil:
		return nil, errors.New("the connection was interrupted")
	case len(content) > maxFileBytes:
		return nil, fmt.Errorf("it is larger than %d bytes", maxFileBytes)
	case page.Match(content):
		return nil, errors.New("the server answered with a web page, not with a manifest")
	}
	return content, nil
}

// page matches the start of a web page. Code hosts return one if the URL does not point to the raw
// file.
var page = regexp.MustCompile(`(?i)^\s*<(!doctype html|html)\b`)

// cause returns the reason why there was no response, without the URL that the client adds.
func cause(err error) error {
	if refused, ok := errors.AsType[httpclient.Refusal](err); ok {
		return refused
	}
	if request, ok := errors.AsType[*url.Error](err); ok {
		return request.Err
	}
	return errors.New("no answer")
}
