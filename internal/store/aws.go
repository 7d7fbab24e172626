package store

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"io/fs"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/go-ini/ini"
	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"
)

// Causes are left out of these errors, because they can quote a file or the output of credential_process.
const (
	errEndpoint    problem = "AWS_ENDPOINT_URL must start with https:// or http://, followed only by a host and a port"
	errAWSSettings problem = "the AWS configuration cannot be loaded. Check AWS_PROFILE, AWS_CA_BUNDLE and the files in ~/.aws"
	errNoAWSKeys   problem = "no AWS credentials. Set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or check the profile or the role"
	errAWSServer   problem = "the AWS configuration has services or use_fips_endpoint, which Refloat does not read. Set AWS_ENDPOINT_URL to the server"
	errAWSProfile  problem = "the AWS profile assumes a role or uses single sign-on, which Refloat cannot do. " +
		"Use a profile with: credential_process = aws configure export-credentials --profile NAME"
)

// roleTimeout limits a request for the credentials of a role.
const roleTimeout = 10 * time.Second

// awsSettings are the values from the standard environment and files of AWS.
type awsSettings struct {
	endpoint *url.URL
	region   string
	lookup   minio.BucketLookupType
	// trusted is nil without a CA bundle.
	trusted     *tls.Config
	credentials *credentials.Credentials
}

// awsProfile is the selected profile in the files of AWS.
type awsProfile struct {
	values map[string]string
	// keys is the first section that has keys or a credential_process; nil if none has.
	keys map[string]string
}

func readAWSSettings(ctx context.Context) (s awsSettings, err error) {
	profile, err := readAWSProfile()
	if err != nil {
		return s, err
	}
	s.region = cmp.Or(os.Getenv("AWS_REGION"), os.Getenv("AWS_DEFAULT_REGION"), profile.values["region"], "us-east-1")
	endpoint, err := profile.endpoint()
	if err != nil {
		return s, err
	}
	if endpoint != "" {
		s.lookup = minio.BucketLookupPath // other servers rarely have a host name for each bucket
	}
	s.endpoint, err = url.Parse(cmp.Or(endpoint, "https://s3.amazonaws.com")) // minio-go adds the region
	if err != nil || s.endpoint.Scheme != "https" && s.endpoint.Scheme != "http" || strings.Trim(s.endpoint.Path, "/") != "" {
		return s, errEndpoint
	}
	if file := cmp.Or(os.Getenv("AWS_CA_BUNDLE"), profile.values["ca_bundle"]); file != "" {
		s.trusted = &tls.Config{RootCAs: x509.NewCertPool(), MinVersion: tls.VersionTLS12}
		if bundle, err := os.ReadFile(file); err != nil || !s.trusted.RootCAs.AppendCertsFromPEM(bundle) {
			return s, errAWSSettings
		}
	}
	s.credentials, err = s.signIn(ctx, profile)
	return s, err
}

// endpoint returns the URL of the server; "" for AWS. Settings that choose a server in another way are an
// error, because the files would otherwise go to the wrong one.
func (p awsProfile) endpoint() (string, error) {
	if endpoint := cmp.Or(os.Getenv("AWS_ENDPOINT_URL_S3"), os.Getenv("AWS_ENDPOINT_URL")); endpoint != "" {
		return endpoint, nil
	}
	if p.values["services"] != "" || strings.EqualFold(cmp.Or(os.Getenv("AWS_USE_FIPS_ENDPOINT"), p.values["use_fips_endpoint"]), "true") {
		return "", errAWSServer
	}
	return p.values["endpoint_url"], nil
}

// readAWSProfile returns an error if a file is damaged, or if no file has the profile in AWS_PROFILE.
func readAWSProfile() (awsProfile, error) {
	home, _ := os.UserHomeDir() // a pod may have none
	name, section := cmp.Or(os.Getenv("AWS_PROFILE"), os.Getenv("AWS_DEFAULT_PROFILE"), "default"), "default"
	if name != "default" {
		section = "profile " + name
	}
	p, found := awsProfile{values: map[string]string{}}, name == "default"
	for _, source := range []struct{ file, section string }{
		{cmp.Or(os.Getenv("AWS_SHARED_CREDENTIALS_FILE"), filepath.Join("/", home, ".aws", "credentials")), name},
		{cmp.Or(os.Getenv("AWS_CONFIG_FILE"), filepath.Join("/", home, ".aws", "config")), section},
	} {
		file, err := ini.LoadSources(ini.LoadOptions{AllowNestedValues: true, SpaceBeforeInlineComment: true}, source.file)
		if errors.Is(err, fs.ErrNotExist) || err == nil && !file.HasSection(source.section) {
			continue
		} else if err != nil {
			return p, errAWSSettings
		}
		values := file.Section(source.section).KeysHash()
		for key, value := range values {
			p.values[key] = cmp.Or(p.values[key], value)
		}
		if found = true; p.keys == nil && values["aws_access_key_id"]+values["credential_process"] != "" {
			p.keys = values
		}
	}
	if !found {
		return p, errAWSSettings
	}
	return p, nil
}

// keysOf returns the keys of a section; empty ones if its credential_process fails. minio-go would split
// that command at spaces, and refuse one without arguments.
func keysOf(ctx context.Context, section map[string]string) credentials.Value {
	if id := section["aws_access_key_id"]; id != "" {
		return credentials.Value{AccessKeyID: id, SecretAccessKey: section["aws_secret_access_key"], SessionToken: section["aws_session_token"]}
	}
	process := exec.CommandContext(ctx, "sh", "-c", section["credential_process"])
	process.Stdin, process.Stderr, process.WaitDelay = os.Stdin, os.Stderr, time.Second // it may ask for a second factor
	var keys struct{ AccessKeyID, SecretAccessKey, SessionToken string }
	if out, err := process.Output(); err != nil || json.Unmarshal(out, &keys) != nil {
		return credentials.Value{}
	}
	return credentials.Value{AccessKeyID: keys.AccessKeyID, SecretAccessKey: keys.SecretAccessKey, SessionToken: keys.SessionToken}
}

// source returns the first source of credentials that is configured, in the order of the tools of
// AWS. If that source fails, no other is tried, because it would be another identity.
func (s awsSettings) source(ctx context.Context, p awsProfile) (credentials.Provider, error) {
	role := &credentials.IAM{Region: s.region}
	switch {
	case os.Getenv("AWS_ACCESS_KEY_ID") != "":
		return &credentials.EnvAWS{}, nil
	case os.Getenv("AWS_WEB_IDENTITY_TOKEN_FILE") != "":
		role.Endpoint = os.Getenv("AWS_ENDPOINT_URL_STS")
		return role, nil
	case p.values["role_arn"]+p.values["sso_session"]+p.values["sso_start_url"] != "":
		return nil, errAWSProfile
	case p.keys != nil:
		return &credentials.Static{Value: keysOf(ctx, p.keys)}, nil
	case os.Getenv("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI")+os.Getenv("AWS_CONTAINER_CREDENTIALS_FULL_URI") != "":
		return role, nil
	case strings.EqualFold(os.Getenv("AWS_EC2_METADATA_DISABLED"), "true"):
		return nil, errNoAWSKeys
	}
	role.Endpoint = os.Getenv("AWS_EC2_METADATA_SERVICE_ENDPOINT")
	return role, nil
}

// signIn gets the credentials.
func (s awsSettings) signIn(ctx context.Context, p awsProfile) (*credentials.Credentials, error) {
	source, err := s.source(ctx, p)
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
