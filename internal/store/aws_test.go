package store

import (
	"fmt"
	"net/http"
	"net/http/httptest"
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
	const profile = "[default]\naws_access_key_id = ana\naws_secret_access_key = " + canary + "\n"
	dir := directoryWith(t, map[string]string{"token": canary, "profile": profile})
	const noKeys, noProfiles = "no AWS credentials", "does not read AWS profiles"
	pod := roles.URL + "/pod"
	type variables = map[string]string
	for name, test := range map[string]struct {
		env  variables
		want string
	}{
		"instance":             {},
		"web identity":         {env: variables{"WEB_IDENTITY_TOKEN_FILE": dir + "/token", "ROLE_ARN": "a", "ENDPOINT_URL_STS": roles.URL}},
		"pod identity":         {env: variables{"CONTAINER_AUTHORIZATION_TOKEN_FILE": dir + "/token", "CONTAINER_CREDENTIALS_FULL_URI": pod}},
		"keys beside profiles": {env: variables{"ACCESS_KEY_ID": "ana", "CONFIG_FILE": dir + "/profile"}},
		"FIPS":                 {env: variables{"ENDPOINT_URL": "", "USE_FIPS_ENDPOINT": "true"}, want: "Set AWS_ENDPOINT_URL"},
		// The role of the instance must not stand in for any of these.
		"half of the keys": {env: variables{"ACCESS_KEY_ID": "ana", "SECRET_ACCESS_KEY": ""}, want: noKeys},
		"refused token":    {env: variables{"WEB_IDENTITY_TOKEN_FILE": dir + "/profile", "ENDPOINT_URL_STS": roles.URL}, want: noKeys},
		"refused pod":      {env: variables{"CONTAINER_CREDENTIALS_FULL_URI": pod}, want: noKeys},
		"named profile":    {env: variables{"PROFILE": "ops"}, want: noProfiles},
		"older variable":   {env: variables{"DEFAULT_PROFILE": "ops"}, want: noProfiles},
		"credentials file": {env: variables{"SHARED_CREDENTIALS_FILE": dir + "/profile"}, want: noProfiles},
		"config file":      {env: variables{"CONFIG_FILE": dir + "/profile"}, want: noProfiles},
	} {
		t.Run(name, func(t *testing.T) {
			s, err := Open(startS3(t))
			must(t, err)
			t.Setenv("AWS_EC2_METADATA_DISABLED", "")
			t.Setenv("AWS_EC2_METADATA_SERVICE_ENDPOINT", roles.URL)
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
