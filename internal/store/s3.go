package store

import (
	"bytes"
	"context"
	"crypto/md5"
	"encoding/base64"
	"errors"
	"net/http"
	"regexp"
	"strings"

	"github.com/minio/minio-go/v7"

	"github.com/refloat-dev/refloat/internal/httpclient"
)

// bucketAttempts limits how often a request is sent.
const bucketAttempts = 3

// bucket is a target in S3 or a compatible service. prefix is empty or ends with a slash.
type bucket struct{ name, prefix string }

var bucketName = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9._-]{1,254}$`)

func newBucket(address string) (target, error) {
	name, prefix, _ := strings.Cut(address, "/")
	if !bucketName.MatchString(name) {
		return nil, errors.New("the URL of a bucket must be s3://BUCKET or s3://BUCKET/PREFIX. Set another server than AWS in AWS_ENDPOINT_URL")
	}
	if prefix = strings.Trim(prefix, "/"); prefix != "" {
		prefix += "/"
	}
	return bucket{name: name, prefix: prefix}, nil
}

func (b bucket) address(name string) string {
	return strings.TrimSuffix("s3://"+b.name+"/"+b.prefix+name, "/")
}

// with connects to the service for f, and explains its error.
func (b bucket) with(ctx context.Context, name string, f func(minio.Core) error) error {
	settings, err := readAWSSettings(ctx)
	if err != nil {
		return failed(b.address(name), err)
	}
	client := httpclient.NewPlainClient(httpclient.Options{TLS: settings.trusted}) // minio-go adds its retries
	defer client.CloseIdleConnections()
	c, err := minio.NewCore(settings.endpoint.Host, &minio.Options{
		Creds: settings.credentials, Secure: settings.endpoint.Scheme == "https", Region: settings.region, BucketLookup: settings.lookup,
		Transport: bounded{client.Transport}, MaxRetries: bucketAttempts,
	})
	if err != nil {
		return failed(b.address(name), errEndpoint)
	}
	c.SetS3EnableDualstack(false) // private endpoints and firewalls often know only the plain host names
	return failed(b.address(name), bucketAnswer(f(*c)))
}

// bucketAnswer explains an error response, and returns other errors unchanged.
func bucketAnswer(err error) error {
	response, ok := errors.AsType[minio.ErrorResponse](err)
	if !ok {
		return err
	}
	status, code, advice := response.StatusCode, response.Code, ""
	switch {
	case code == minio.NoSuchKey:
		return errNotFound
	case status == 0 && code == minio.NotImplemented: // the newest files would be missing
		return problem("the server sent only a part of the listing; it must support ListObjectsV2")
	case status < http.StatusMultipleChoices:
		return problem("the server does not answer like S3. Check AWS_ENDPOINT_URL")
	case code == minio.NoSuchBucket:
		advice = "Create the bucket, or check AWS_ENDPOINT_URL"
	case status < http.StatusBadRequest, code == minio.AuthorizationHeaderMalformed:
		advice = "Set AWS_REGION to the region of the bucket"
	case status == http.StatusForbidden:
		advice = "Check the AWS credentials and their rights"
	}
	return answered(status, code, advice)
}

func (b bucket) put(ctx context.Context, name string, file []byte) error {
	sum := md5.Sum(file)
	return b.with(ctx, "", func(c minio.Core) error {
		// Not all other servers know signed chunks or the newer checksums. age detects damage, too.
		_, err := c.PutObject(ctx, b.name, b.prefix+name, bytes.NewReader(file), int64(len(file)),
			base64.StdEncoding.EncodeToString(sum[:]), "", minio.PutObjectOptions{DisableContentSha256: true})
		return err
	})
}

func (b bucket) list(ctx context.Context, prefix string) ([]string, error) {
	return b.names(ctx, prefix, false)
}

// names returns the names with a prefix. With versions, it also returns those that a delete marker hides.
func (b bucket) names(ctx context.Context, prefix string, versions bool) (names []string, err error) {
	err = b.with(ctx, "", func(c minio.Core) error {
		return b.each(ctx, c, prefix, versions, func(o minio.ObjectInfo) {
			if !o.IsDeleteMarker {
				names = append(names, strings.TrimPrefix(o.Key, b.prefix))
			}
		})
	})
	return names, err
}

// each visits the objects with a prefix, or their versions and delete markers, the newest of each name first.
func (b bucket) each(ctx context.Context, c minio.Core, prefix string, versions bool, visit func(minio.ObjectInfo)) error {
	options := minio.ListObjectsOptions{Prefix: b.prefix + prefix, Recursive: prefix != "", WithVersions: versions}
	count := 0
	for o := range c.ListObjectsIter(ctx, b.name, options) {
		if o.Err != nil {
			return o.Err
		}
		if count++; count > maxNames {
			return errTooMany
		}
		visit(o)
	}
	return ctx.Err() // a canceled listing ends without an error
}

func (b bucket) get(ctx context.Context, name string, limit int64) (file []byte, err error) {
	err = b.with(ctx, name, func(c minio.Core) error {
		file, err = b.getVersion(ctx, c, name, "", limit)
		return err
	})
	return file, err
}

// getVersion reads the newest version if version is empty.
func (b bucket) getVersion(ctx context.Context, c minio.Core, name, version string, limit int64) ([]byte, error) {
	body, info, _, err := c.GetObject(ctx, b.name, b.prefix+name, minio.GetObjectOptions{VersionID: version})
	if err != nil {
		return nil, err
	}
	defer body.Close()
	return readAll(body, info.Size, limit)
}

func (b bucket) delete(ctx context.Context, name string) error {
	return b.with(ctx, name, func(c minio.Core) error { return b.deleteVersion(ctx, c, name, "") })
}

func (b bucket) deleteVersion(ctx context.Context, c minio.Core, name, version string) error {
	err := c.RemoveObject(ctx, b.name, b.prefix+name, minio.RemoveObjectOptions{VersionID: version})
	// S3 answers 204, also for a missing key. Other servers answer 200 or NoSuchKey.
	if answer := minio.ToErrorResponse(err); answer.StatusCode == http.StatusOK || answer.Code == minio.NoSuchKey {
		return nil
	}
	return err
}
