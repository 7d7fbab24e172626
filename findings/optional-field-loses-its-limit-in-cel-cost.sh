#!/usr/bin/env bash
# Expected: a validation rule of a CRD costs about the same, whether it guards an optional string
# with has() or reads it with self.?field.orValue(''). The schema limits the string to 63 characters.
#
# Actual: behind orValue, the cost estimate no longer knows that limit. The API server's validation
# accepts the first CRD and refuses the second, with the advice to add the maxLength that it has.
#
# Seen in k8s.io/apiextensions-apiserver v0.36.3. Needs Go 1.27.
set -euo pipefail

dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
cd "$dir"

cat >main.go <<'GO'
package main

import (
	"context"
	"fmt"

	api "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/validation"
)

func main() {
	for _, rule := range []string{
		"!has(self.zone) || !self.zone.contains('.')",
		"!self.?zone.orValue('').contains('.')",
	} {
		crd := &api.CustomResourceDefinition{}
		crd.Name = "sites.example.com"
		crd.Status.StoredVersions = []string{"v1"}
		crd.Spec = api.CustomResourceDefinitionSpec{
			Group:                 "example.com",
			Scope:                 api.NamespaceScoped,
			Names:                 api.CustomResourceDefinitionNames{Plural: "sites", Singular: "site", Kind: "Site", ListKind: "SiteList"},
			Versions:              []api.CustomResourceDefinitionVersion{{Name: "v1", Served: true, Storage: true}},
			PreserveUnknownFields: new(false),
			Validation: &api.CustomResourceValidation{OpenAPIV3Schema: &api.JSONSchemaProps{
				Type:         "object",
				Properties:   map[string]api.JSONSchemaProps{"zone": {Type: "string", MaxLength: new(int64(63))}},
				XValidations: api.ValidationRules{{Rule: rule}},
			}},
		}
		answer := "accepted"
		if problems := validation.ValidateCustomResourceDefinition(context.Background(), crd); len(problems) > 0 {
			answer = problems[0].Detail
		}
		fmt.Printf("%s: %s\n", rule, answer)
	}
}
GO
export GOWORK=off
package=k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/validation
{ go mod init example.com/finding && go get "$package@v0.36.3"; } >log 2>&1 || { cat log >&2; exit 1; }
go run . | tee seen
grep -q '^!has.*: accepted$' seen
grep -q 'orValue.*: estimated rule cost exceeds budget by factor of more than 100x.*maxLength' seen
echo "As described: only the rule with has() is accepted."
