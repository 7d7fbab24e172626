package store

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"io/fs"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"
)

// Causes are left out of these errors, because they can quote a file or the answer of a server.
const (
	errEndpoint   problem = "AWS_ENDPOINT_URL must start with https:// or http://, followed only by a host and a port"
	errFIPS       problem = "Refloat does not support AWS_USE_FIPS_ENDPOINT. Set AWS_ENDPOINT_URL to the server"
	errCABundle   problem = "AWS_CA_BUNDLE must name a file with certificates in PEM format"
	errNoAWSKeys  problem = "no AWS credentials. Set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or check the role"
	errAWSProfile problem = "Refloat does not read AWS profiles. Set AWS_REGION, and put the credentials in the environment: " +
		`eval "$(aws configure export-credentials --format env)"`
)

// roleTimeout limits a request for the credentials of a role.
const roleTimeout = 10 * time.Second

// awsSettings are the values from the standard environment variables of AWS.
type awsSettings struct {
	endpoint *url.URL
	region   string
	lookup   minio.BucketLookupType
	// trusted is nil without a CA bundle.
	trusted     *tls.Config
	credentials *credentials.Credentials
}

func readAWSSettings(ctx context.Context) (s awsSettings, err error) {
	s.region = cmp.Or(os.Getenv("AWS_REGION"), os.Getenv("AWS_DEFAULT_REGION"), "us-east-1")
	endpoint := cmp.Or(os.Getenv("AWS_ENDPOINT_URL_S3"), os.Getenv("AWS_ENDPOINT_URL"))
	switch {
	case endpoint != "":
		s.lookup = minio.BucketLookupPath // other servers rarely have a host name for each bucket
	case strings.EqualFold(os.Getenv("AWS_USE_FIPS_ENDPOINT"), "true"):
		return s, errFIPS
	default:
		endpoint = "https://s3.amazonaws.com" // minio-go adds the region
	}
	if s.endpoint, err = url.Parse(endpoint); err != nil {
		return s, errEndpoint
	}
	isHTTP := s.endpoint.Scheme == "https" || s.endpoint.Scheme == "http"
	if !isHTTP || strings.Trim(s.endpoint.Path, "/") != "" {
		return s, errEndpoint
	}
	if file := os.Getenv("AWS_CA_BUNDLE"); file != "" {
		s.trusted = &tls.Config{RootCAs: x509.NewCertPool(), MinVersion: tls.VersionTLS12}
		if bundle, err := os.ReadFile(file); err != nil || !s.trusted.RootCAs.AppendCertsFromPEM(bundle) {
			return s, errCABundle
		}
	}
	s.credentials, err = s.signIn(ctx)
	return s, err
}

// source returns the first source of credentials that is configured, in the order of the tools of
// AWS. If that source fails, no other is tried, because it would be another identity.
func (s awsSettings) source() (credentials.Provider, error) {
	role := &credentials.IAM{Region: s.region}
	switch {
	case os.Getenv("AWS_ACCESS_KEY_ID") != "":
		return &credentials.EnvAWS{}, nil
	case os.Getenv("AWS_WEB_IDENTITY_TOKEN_FILE") != "":
		role.Endpoint = os.Getenv("AWS_ENDPOINT_URL_STS")
		return role, nil
	case hasAWSProfile():
		// minio-go would take the keys of a profile and ignore its role_arn, which is another identity, too.
		return nil, errAWSProfile
	case os.Getenv("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI") != "", os.Getenv("AWS_CONTAINER_CREDENTIALS_FULL_URI") != "":
		return role, nil
	case strings.EqualFold(os.Getenv("AWS_EC2_METADATA_DISABLED"), "true"):
		return nil, errNoAWSKeys
	}
	role.Endpoint = os.Getenv("AWS_EC2_METADATA_SERVICE_ENDPOINT")
	return role, nil
}

// hasAWSProfile reports whether the tools of AWS could take their credentials from a profile.
func hasAWSProfile() bool {
	if os.Getenv("AWS_PROFILE") != "" || os.Getenv("AWS_DEFAULT_PROFILE") != "" {
		return true
	}
	home, _ := os.UserHomeDir() // a pod may have none
	for variable, name := range map[string]string{"AWS_SHARED_CREDENTIALS_FILE": "credentials", "AWS_CONFIG_FILE": "config"} {
		file := cmp.Or(os.Getenv(variable), filepath.Join("/", home, ".aws", name))
		if _, err := os.Stat(file); !errors.Is(err, fs.ErrNotExist) {
			return true
		}
	}
	return false
}

// signIn gets the credentials.
func (s awsSettings) signIn(ctx context.Context) (*credentials.Credentials, error) {
	source, err := s.source()
	if err != nil {
		return nil, err
	}
	// Package httpclient would refuse the link-local addresses from which instances and pods get credentials.
	transport := &http.Transport{Proxy: proxyForTLS, TLSClientConfig: s.trusted, DisableKeepAlives: true}
	got := make(chan credentials.Value, 1)
	go func() { // minio-go takes no context here
		value, _ := source.RetrieveWithCredContext(&credentials.CredContext{Client: &http.Client{Transport: transport, Timeout: roleTimeout}})
		got <- value // it is empty after an error
	}()
	select {
	case value := <-got:
		if value.AccessKeyID == "" || value.SecretAccessKey == "" {
			return nil, errNoAWSKeys
		}
		return credentials.NewStaticV4(value.AccessKeyID, value.SecretAccessKey, value.SessionToken), nil
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// proxyForTLS keeps requests to the metadata services, which use plain HTTP, away from a proxy.
func proxyForTLS(r *http.Request) (*url.URL, error) {
	if r.URL.Scheme != "https" {
		return nil, nil
	}
	return http.ProxyFromEnvironment(r)
}
