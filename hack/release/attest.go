package main

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"
	"time"
)

const (
	statementType  = "https://in-toto.io/Statement/v1"
	spdxType       = "https://spdx.dev/Document"
	provenanceType = "https://slsa.dev/provenance/v1"
)

type object = map[string]any

// statement is an in-toto statement.
type statement struct {
	Type          string    `json:"_type"`
	Subject       []subject `json:"subject"`
	PredicateType string    `json:"predicateType"`
	Predicate     object    `json:"predicate"`
}

type subject struct {
	Name   string            `json:"name"`
	Digest map[string]string `json:"digest"`
}

// provenance returns the SLSA provenance of the results of a target of the Makefile.
func (r release) provenance(target string, results []subject, platforms ...platform) statement {
	var names []string
	for _, p := range platforms {
		names = append(names, p.os+"/"+p.arch)
	}
	return statement{statementType, results, provenanceType, object{
		"buildDefinition": object{
			"buildType":            project + "/blob/main/docs/start/installing.md#building-a-release",
			"externalParameters":   object{"target": target, "VERSION": r.version, "IMAGE": r.repository, "PLATFORMS": strings.Join(names, " ")},
			"internalParameters":   object{"go": platforms[0].programs[0].info.GoVersion},
			"resolvedDependencies": []object{{"uri": "git+" + project, "digest": object{"gitCommit": r.commit}}},
		},
		"runDetails": object{"builder": object{"id": project + "/tree/main/hack/release"}},
	}}
}

// sbom returns an SPDX 2.3 document with the programs of a platform and the modules that the linker
// recorded in them.
func (r release) sbom(p platform) object {
	var packages, relationships []object
	relate := func(from, how, to string) {
		relationships = append(relationships, object{"spdxElementId": from, "relationshipType": how, "relatedSpdxElement": to})
	}
	modules, content := map[string]object{}, sha256.New()
	for _, program := range p.programs {
		id, digest := "SPDXRef-Program-"+program.name, program.digest()
		content.Write([]byte(digest))
		described := spdxPackage(id, program.name, program.info.Main.Path, r.version)
		described["checksums"] = []object{{"algorithm": "SHA256", "checksumValue": digest}}
		packages = append(packages, described)
		relate("SPDXRef-DOCUMENT", "DESCRIBES", id)
		contains := func(path, version string) {
			module := fmt.Sprintf("SPDXRef-Module-%.8x", sha256.Sum256([]byte(path+"@"+version)))
			modules[module] = spdxPackage(module, path, path, version)
			relate(id, "CONTAINS", module)
		}
		contains("stdlib", strings.TrimPrefix(program.info.GoVersion, "go"))
		for _, dep := range program.info.Deps {
			dep = cmp.Or(dep.Replace, dep)
			contains(dep.Path, dep.Version)
		}
	}
	for _, id := range slices.Sorted(maps.Keys(modules)) {
		packages = append(packages, modules[id])
	}
	return object{
		"spdxVersion": "SPDX-2.3", "dataLicense": "CC0-1.0", "SPDXID": "SPDXRef-DOCUMENT",
		"name": r.baseName(p), "documentNamespace": fmt.Sprintf("%s/spdx/%x", project, content.Sum(nil)),
		"creationInfo": object{"created": r.time.Format(time.RFC3339), "creators": []string{"Tool: refloat-release-" + r.version}},
		"packages":     packages, "relationships": relationships,
	}
}

func spdxPackage(id, name, module, version string) object {
	return object{
		"SPDXID": id, "name": name, "versionInfo": version, "downloadLocation": "NOASSERTION", "filesAnalyzed": false,
		"externalRefs": []object{{
			"referenceCategory": "PACKAGE-MANAGER", "referenceType": "purl", "referenceLocator": "pkg:golang/" + module + "@" + url.QueryEscape(version),
		}},
	}
}
