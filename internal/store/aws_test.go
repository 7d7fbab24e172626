package store

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// serveRoles answers like the three services of AWS that have the credentials of a role.
func serveRoles(w http.ResponseWriter, r *http.Request) {
	switch {
	case r.FormValue("WebIdentityToken") == canary:
		fmt.Fprintf(w, `<AssumeRoleWithWebIdentityResponse xmlns="https://sts.amazonaws.com/doc/2011-06-15/"><AssumeRoleWithWebIdentityResult><Credentials>
			<AccessKeyId>ana</AccessKeyId><SecretAccessKey>%s</SecretAccessKey></Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>`, canary)
	case r.URL.Path == "/pod" && r.Header.Get("Authorization") == canary, strings.HasSuffix(r.URL.Path, "/security-credentials/node"):
		fmt.Fprintf(w, `{"Code": "Success", "AccessKeyId": "ana", "SecretAccessKey": %q}`, canary)
	case strings.HasPrefix(r.URL.Path, "/latest/"):
		fmt.Fprint(w, "node")
	default:
		http.Error(w, canary, http.StatusForbidden)
	}
}

func TestSourcesOfAWSCredentials(t *testing.T) {
	roles := httptest.NewServer(http.HandlerFunc(serveRoles))
	defer roles.Close()
	dir := directoryWith(t, map[string]string{"token": canary, "output": `{"Version": 1, "AccessKeyId": "ana", "SecretAccessKey": "` + canary + `"}`})
	const keys = "aws_access_key_id = ana\naws_secret_access_key = " + canary + "\n"
	instance := map[string]string{"EC2_METADATA_DISABLED": "", "EC2_METADATA_SERVICE_ENDPOINT": roles.URL}
	for name, test := range map[string]struct {
		env                       map[string]string
		credentials, config, want string
	}{
		"default profile":    {credentials: "[default]\n" + keys},
		"named profile":      {env: map[string]string{"PROFILE": "ops"}, config: "[profile ops]\n" + keys + "s3 =\n  max_queue_size = 10\n"},
		"credential_process": {config: "[default]\ncredential_process = cat " + dir + "/output\n"},
		// minio-go v7.1.0 fails at this: see findings/minio-go-refuses-a-plain-credential-process.sh.
		"quoted process": {config: "[default]\ncredential_process = cat '" + dir + "/output'\n"},
		"older variable": {env: map[string]string{"DEFAULT_PROFILE": "ops"}, config: "[profile ops]\n" + keys},
		"another server": {env: map[string]string{"ENDPOINT_URL": ""}, config: "[default]\nservices = local\n", want: "Set AWS_ENDPOINT_URL"},
		"web identity":   {env: map[string]string{"WEB_IDENTITY_TOKEN_FILE": dir + "/token", "ROLE_ARN": "backups", "ENDPOINT_URL_STS": roles.URL}},
		"pod identity":   {env: map[string]string{"CONTAINER_AUTHORIZATION_TOKEN_FILE": dir + "/token", "CONTAINER_CREDENTIALS_FULL_URI": roles.URL + "/pod"}},
		"instance":       {env: instance},
		"refused pod":    {env: map[string]string{"CONTAINER_CREDENTIALS_FULL_URI": roles.URL + "/pod"}, want: "no AWS credentials"},
		// The role of the instance must not stand in for a profile that fails.
		"failing process": {env: instance, config: "[default]\ncredential_process = cat " + dir + "/token\n", want: "no AWS credentials"},
		"assumed role":    {env: instance, credentials: "[default]\n" + keys, config: "[default]\nrole_arn = backups\n", want: "export-credentials"},
		"damaged file":    {env: instance, credentials: "[default]\n" + canary + "\n", want: "cannot be loaded"},
	} {
		t.Run(name, func(t *testing.T) {
			s, err := Open(startS3(t))
			must(t, err)
			files := t.TempDir()
			for variable, content := range map[string]string{"AWS_SHARED_CREDENTIALS_FILE": test.credentials, "AWS_CONFIG_FILE": test.config} {
				must(t, os.WriteFile(filepath.Join(files, variable), []byte(content), 0o600))
				t.Setenv(variable, filepath.Join(files, variable))
			}
			t.Setenv("AWS_ACCESS_KEY_ID", "")
			for variable, value := range test.env {
				t.Setenv("AWS_"+variable, value)
			}
			if err = s.Put(t.Context(), "a", []byte("file")); test.want == "" {
				must(t, err)
			} else {
				wantError(t, err, test.want)
			}
		})
	}
}
