package argocd

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
	"text/template"

	"github.com/Masterminds/sprig/v3"
	"sigs.k8s.io/yaml"
)

// missing are sprig functions that Argo CD removes from templates, because they access the
// environment or the network.
var missing = []string{"env", "expandenv", "getHostByName"}

// random are functions that return a different value each time or are slow on purpose. They are an
// error, because two renderings must be equal.
var random = []string{
	"randAlphaNum", "randAlpha", "randAscii", "randNumeric", "randBytes", "randInt", "shuffle", "uuidv4",
	"now", "ago", "genPrivateKey", "genCA", "genCAWithKey", "genSelfSignedCert", "genSelfSignedCertWithKey",
	"genSignedCert", "genSignedCertWithKey", "derivePassword", "bcrypt", "htpasswd", "encryptAES", "decryptAES",
}

// functions returns the functions that Argo CD offers to templates, except tpl.
func functions() template.FuncMap {
	all := sprig.GenericFuncMap()
	for _, name := range missing {
		delete(all, name)
	}
	for _, name := range random {
		all[name] = func(...any) (string, error) {
			return "", fmt.Errorf("%s gives a new value each time and is not supported: use a fixed value", name)
		}
	}
	all["normalize"] = normalized
	all["slugify"] = slugified
	all["toYaml"] = toYAML
	all["fromYaml"] = fromYAML[map[string]any]
	all["fromYamlArray"] = fromYAML[[]any]
	return all
}

func toYAML(v any) (string, error) {
	text, err := yaml.Marshal(v)
	return strings.TrimSuffix(string(text), "\n"), err
}

func fromYAML[T any](text string) (T, error) {
	var v T
	return v, yaml.Unmarshal([]byte(text), &v)
}

var notInNames = regexp.MustCompile(`[^-a-z0-9.]`)

// normalized converts a text to a valid object name.
func normalized(name string) string {
	name = notInNames.ReplaceAllString(strings.ToLower(name), "-")
	return strings.Trim(name[:min(len(name), 253)], "-.")
}

var notInSlugs = regexp.MustCompile(`[^a-z0-9]+`)

// slugified returns a short name. Its arguments are the maximum length, whether to cut only between
// words, and the text.
func slugified(args ...any) (string, error) {
	const usual = 50
	most, words, text := usual, true, ""
	for _, a := range args {
		switch v := a.(type) {
		case int:
			most = v
		case bool:
			words = v
		case string:
			text = v
		default:
			return "", errors.New("slugify takes an integer, a boolean and a string")
		}
	}
	if text = normalized(text); !words && most >= 0 {
		text = short(text, most)
	}
	slug := strings.Trim(notInSlugs.ReplaceAllString(text, "-"), "-")
	if most <= 0 || len(slug) <= most {
		return slug, nil
	}
	if i := strings.LastIndexByte(slug[:most+1], '-'); i > 0 {
		most = i
	}
	return slug[:most], nil
}
