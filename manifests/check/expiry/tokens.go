package expiry

import (
	"cmp"
	"encoding/base64"
	"encoding/json"
	"net/url"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// webToken matches the header and the claims of a JWT. Both are JSON objects, which start with eyJ.
var webToken = regexp.MustCompile(`eyJ[\w-]+\.(eyJ[\w-]+)\.`)

func webTokens(value string) (all []Date) {
	for _, match := range matches(webToken, value) {
		var claims struct {
			Expires float64 `json:"exp"`
			// The end of a license of Grafana Enterprise, which renews the token itself, and of NGINX Plus.
			Grafana float64 `json:"lexp"`
			NGINX   float64 `json:"f5_sat"`
		}
		plain, err := base64.RawURLEncoding.DecodeString(match[1])
		if err != nil || json.Unmarshal(plain, &claims) != nil {
			continue
		}
		if license := cmp.Or(claims.Grafana, claims.NGINX); license != 0 {
			all = append(all, Date{Kind: License, At: unix(license)})
		} else {
			all = append(all, Date{Kind: Token, At: unix(claims.Expires)})
		}
	}
	return all
}

var registryLogin = regexp.MustCompile(`auth"\s*:\s*"([A-Za-z0-9+/]+=*)"`)

// registryLogins finds tokens in a Docker configuration, where auth is user:password in base64.
func registryLogins(value string) (all []Date) {
	for _, match := range matches(registryLogin, value) {
		login := Decoded(match[1])
		all = append(all, webTokens(login)...)
		// The password for Amazon ECR is a JSON object in base64.
		var ecr struct {
			Expiration float64 `json:"expiration"`
		}
		if password, ok := strings.CutPrefix(login, "AWS:"); ok && json.Unmarshal([]byte(Decoded(password)), &ecr) == nil {
			all = append(all, Date{Kind: Token, At: unix(ecr.Expiration)})
		}
	}
	return all
}

// signedURLs finds shared access signatures of Azure, and presigned URLs of S3 and Google Cloud Storage.
func signedURLs(value string) (all []Date) {
	if !strings.Contains(value, "sig=") && !strings.Contains(value, "-Expires=") {
		return nil
	}
	value = strings.ReplaceAll(value, `\u0026`, "&")
	for word := range strings.FieldsFuncSeq(value, func(r rune) bool { return r <= ' ' || r == '"' || r == '\'' || r == '\\' }) {
		if end := parameter(word, "se"); end != "" && parameter(word, "sig") != "" {
			seconds, _ := strconv.ParseFloat(end, 64) // Service Bus has seconds, and Storage a date
			all = append(all, Date{Kind: Token, At: cmp.Or(parseTime(end), unix(seconds))})
		}
		for _, names := range [][2]string{{"X-Amz-Date", "X-Amz-Expires"}, {"X-Goog-Date", "X-Goog-Expires"}} {
			if lifetime := parameter(word, names[1]); lifetime != "" {
				if seconds, err := strconv.ParseUint(lifetime, 10, 31); err == nil {
					all = append(all, Date{Kind: SignedURL, At: parseTime(parameter(word, names[0])).Add(time.Duration(seconds) * time.Second)})
				}
			}
		}
		if len(all) >= maxMatches {
			break
		}
	}
	return all
}

// parameter returns a parameter of a URL, a query or a connection string; empty if it has none.
func parameter(word, name string) string {
	for part := range strings.FieldsFuncSeq(word, func(r rune) bool { return r == '?' || r == '&' || r == ';' }) {
		// The first parameter may follow the name of a variable: TOKEN=se=2027-03-01.
		if before, value, ok := strings.Cut(part, name+"="); ok && (before == "" || strings.HasSuffix(before, "=")) {
			plain, _ := url.PathUnescape(value) // empty if it is invalid
			return plain
		}
	}
	return ""
}

// The licenses of Elastic and Kong are JSON, which may be quoted in another string.
var (
	elasticLicense = regexp.MustCompile(`expiry_date_in_millis\\?"\s*:\s*(\d+)`)
	kongLicense    = regexp.MustCompile(`license_expiration_date\\?"\s*:\s*\\?"(\d{4}-\d\d-\d\d)`)
)

func licenses(value string) (all []Date) {
	for _, match := range matches(elasticLicense, value) {
		if millis, err := strconv.ParseFloat(match[1], 64); err == nil {
			all = append(all, Date{Kind: License, At: unix(millis / 1000)})
		}
	}
	for _, match := range matches(kongLicense, value) {
		all = append(all, Date{Kind: License, At: parseTime(match[1])})
	}
	return all
}
