package compat

import (
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"
)

// fluxDice writes random YAML. Each choice is a line, so that a case can be shrunk.
type fluxDice struct{ *rand.Rand }

func (d fluxDice) one(choices ...string) string { return choices[d.IntN(len(choices))] }

// word picks from a list that is separated by " | ".
func (d fluxDice) word(list string) string { return d.one(strings.Split(list, " | ")...) }

// some keeps each line with a chance of one in n.
func (d fluxDice) some(n int, lines ...string) (kept string) {
	for _, line := range lines {
		if d.IntN(n) == 0 {
			kept += line + "\n"
		}
	}
	return kept
}

// scalar returns a value whose type depends on the parser.
func (d fluxDice) scalar() string {
	return d.word(`web | a.b.c | Hello World | 1 | 0 | 8080 | 1.30 | 0644 | 0x1f | 1e3 | 1_000 | ` +
		`12345678 | 9007199254740993 | true | False | yes | off | n | ` +
		`null | ~ | "" | "007" | 'on' | 2024-01-31 | 1:20 | grün`)
}

func fluxDefinition(kind, spec string) Files {
	api := map[string]string{"Kustomization": "kustomize.toolkit.fluxcd.io/v1", "HelmRelease": "helm.toolkit.fluxcd.io/v2"}[kind]
	return Files{
		"repo/.random":             "",
		"repo/clusters/c/app.yaml": fluxObject(api, kind, "name: app, namespace: flux-system") + "spec:\n  interval: 1h\n" + spec,
	}
}

func fluxObject(api, kind, metadata string) string {
	return fmt.Sprintf("---\napiVersion: %s\nkind: %s\nmetadata: {%s}\n", api, kind, metadata)
}

const (
	fluxSource   = "sourceRef: {kind: GitRepository, name: flux-system}"
	fluxAppSpec  = "  prune: true\n  path: ./app\n  " + fluxSource + "\n"
	fluxWorkload = "spec:\n  selector: {matchLabels: {app: web}}\n" +
		"  template:\n    metadata: {labels: {app: web}}\n" +
		"    spec:\n      containers:\n      - name: web\n        image: nginx:1.27\n"
)

func (d fluxDice) variable() string {
	return d.one("", "", "", "x-", "$", "$$ ", "$A ", strings.Repeat("long text ", 7)) + "${" + d.one(
		"A", "B", "C", "#A", "UNSET:="+d.word("1 | two words | ${B} | yes | "),
		d.one("A", "B", "C")+d.word(":=d | :-d | =d | ^ | ^^ | , | ,, | :1 | :0:2 | #*. | ##*. | %.* | %%.* | /./- | //./- | /#w/W | /%b/B"),
	) + "}" + d.one("", "", "", "-y", "${B}", " $$", "\nnext\n")
}

func fluxSubstitutions(r *rand.Rand) Files {
	d := fluxDice{r}
	value := func() string {
		return strconv.Quote(d.one(d.scalar(), d.scalar(), d.word("a.b | [1, 2] | two\nlines | ${A} | a #b | back\\slash | ")))
	}
	use := func() string { return strconv.Quote(d.variable()) }
	f := fluxDefinition("Kustomization", fluxAppSpec+
		d.some(4, "  commonMetadata: {annotations: {team: a}}")+
		"  postBuild:\n"+d.some(4, "    substituteStrategy: Always")+
		"    substituteFrom:\n    - {kind: ConfigMap, name: vars}\n"+
		d.some(3, "    - {kind: Secret, name: vars}", "    - {kind: Secret, name: absent, optional: true}")+
		"    substitute:\n      HOST: "+d.one("example.com", "a.b.c", "web", "'12'")+"\n"+d.some(2, "      A: "+value(), "      B: "+value()))
	f["secrets.yaml"] = fluxObject("v1", "ConfigMap", "name: vars, namespace: flux-system") +
		fmt.Sprintf("data:\n  A: %s\n  B: %s\n  C: %s\n", value(), value(), value()) +
		fluxObject("v1", "Secret", "name: vars, namespace: flux-system") + "stringData:\n  C: " + value() + "\n"
	f["repo/app/thing.yaml"] = "apiVersion: example.com/v1\nkind: Thing\nmetadata:\n  name: " +
		d.word("a | a | ${HOST//./-} | x-${HOST%%.*}") +
		"\n  namespace: x\n  labels:\n    app: web\n" +
		d.some(8,
			"    version: "+use(),
			"    kustomize.toolkit.fluxcd.io/substitute: "+d.one("disabled", "Disabled"),
			"  annotations: {note: "+use()+"}",
		) +
		"spec:\n  a: " + use() + "\n" +
		d.some(3, "  b: "+d.scalar(), "  c: ["+use()+"]", "  k-${HOST}: "+use(), "  script: |\n    echo $$ ${A} $${B} $C")
	f["repo/app/more.yaml"] = d.some(8, fluxObject("v1", "ConfigMap", "name: a, namespace: x")+"data: {a: "+use()+"}",
		fluxObject("v1", "Secret", "name: a, namespace: x")+"stringData: {a: "+use()+"}")
	return f
}

// values returns a mapping with few different keys, so that layers overlap.
func (d fluxDice) values() string {
	inner := func() string {
		return d.one("{p: "+d.scalar()+"}", "{q: "+d.scalar()+", m: {p: 1}}", "{m: {q: "+d.scalar()+"}}", "{}")
	}
	fields := d.some(2,
		"s: "+d.scalar(),
		"a: "+inner(),
		"b: "+d.one(inner(), inner(), "null"),
		"l: [1, "+d.scalar()+"]",
		"sub: "+inner(),
		"global: "+inner(),
	)
	return "{" + strings.ReplaceAll(fields, "\n", ", ") + "}"
}

func (d fluxDice) valuesFrom() (references, data string) {
	for i := range d.IntN(4) {
		content, target := d.values(), ""
		if d.IntN(3) > 0 {
			content = d.one(d.scalar(), d.scalar(), d.word(`{a,b} | a\,b | x=y | 1,t=2 | [1] | "a | back\slash | line`+"\n | "))
			path := d.word(`s | t | a.p | a.m.q | b.q | l[0] | l[3] | k[0].p | a.x\.y | sub.p | global.p`)
			target = fmt.Sprintf(", targetPath: '%s', literal: %t", path, d.IntN(3) == 0)
		}
		references += fmt.Sprintf("  - {kind: Secret, name: v, valuesKey: k%d%s}\n", i, target)
		data += fmt.Sprintf("  k%d: %q\n", i, content)
	}
	return references, data
}

func fluxValues(r *rand.Rand) Files {
	d := fluxDice{r}
	references, data := d.valuesFrom()
	f := fluxDefinition("HelmRelease", "  chart:\n    spec:\n      chart: ./chart\n      "+fluxSource+"\n"+d.some(5,
		"      reconcileStrategy: Revision", "      valuesFiles: ["+d.word("values.yaml | more.yaml | chart/values.yaml, ./more.yaml")+"]",
		"  targetNamespace: x",
		"  install: {"+d.word("createNamespace | disableHooks | skipCRDs")+": true}",
		"  postRenderStrategy: "+d.word("nohooks | separate | combined"),
		"  commonMetadata: {labels: {app.kubernetes.io/managed-by: me, team: 'no'}, annotations: {note: '1'}}",
		"  postRenderers: [{kustomize: {patches: ["+d.patch()+"]}}]",
	)+"  values: "+d.values()+"\n  valuesFrom:\n  - {kind: ConfigMap, name: absent, optional: true}\n"+references)
	f["secrets.yaml"] = fluxObject("v1", "Secret", "name: v, namespace: flux-system") + "stringData:\n" + data
	f["repo/more.yaml"], f["repo/chart/values.yaml"] = d.values(), d.values()
	f["repo/chart/Chart.yaml"] = "{apiVersion: v2, name: chart, version: " + d.word("1.0.0 | v1.2.3 | 1.0.0-rc.1+build") + "}"
	const shown = "spec:\n  json: {{ toJson .Values | quote }}\n  text: {{ print .Values | quote }}\n  version: {{ .Chart.Version }}\n"
	f["repo/chart/templates/thing.yaml"] = fluxObject("example.com/v1", "Thing", "name: a"+d.one("", "",
		", labels: {v: "+d.scalar()+" }",
		", annotations: {v: "+d.scalar()+" }",
		", annotations: {helm.sh/hook: "+d.word("pre-install | post-install | test")+"}")) + shown + "  a: " + d.scalar() + "\n" +
		d.some(12, "  "+d.word("on | a | 80")+": x", "  block: "+d.one("|", "|+", ">")+"\n    text\n\n    more\n")
	if d.IntN(4) == 0 {
		f["repo/chart/charts/sub/Chart.yaml"] = "{apiVersion: v2, name: sub, version: 1.0.0}"
		f["repo/chart/charts/sub/values.yaml"] = "{p: sub, q: sub}"
		f["repo/chart/charts/sub/templates/thing.yaml"] = fluxObject("example.com/v1", "Thing", "name: sub") + shown
		f["repo/chart/crds/crd.yaml"] = d.some(2,
			fluxObject("v1", "ConfigMap", "name: a"),
			fluxObject("apiextensions.k8s.io/v1", "CustomResourceDefinition", "name: as.example.com"),
		)
	}
	return f
}

func (d fluxDice) patch() string {
	const resource = "apiVersion: example.com/v1\nkind: Thing\nmetadata: {name: a}\n"
	return fmt.Sprintf("{target: {kind: Thing}, patch: %q}", d.one(
		resource+"$patch: delete", resource+"spec:\n  a: "+d.scalar(), resource+"spec:\n  z: "+d.scalar(),
		"- op: add\n  path: /spec/a\n  value: "+d.scalar(),
		"- {op: add, path: /metadata/annotations, value: {k: v}}",
		"- {op: add, path: /metadata/annotations/k, value: v}"))
}

func (d fluxDice) image(tags string) string {
	return "{name: nginx, " + d.one(
		"newName: mirror/nginx",
		"newTag: "+d.word(tags),
		"newName: other, newTag: "+d.word(tags),
		"digest: 'sha256:abc'",
	) + "}"
}

// fluxKustomizations leaves out the deliberate difference annotation-and-json-patch.
func fluxKustomizations(r *rand.Rand) Files {
	for {
		f := fluxDice{r}.kustomization()
		if !strings.Contains(f["repo/app/thing.yaml"], "annotations") || !strings.Contains(fmt.Sprint(f), "op: add") {
			return f
		}
	}
}

func (d fluxDice) kustomization() Files {
	f := fluxDefinition("Kustomization", fluxAppSpec+d.some(4, "  targetNamespace: t", "  namePrefix: p-", "  nameSuffix: -s",
		"  images: ["+d.image("v2 | '1.30'")+d.one("", ", "+d.image("v3"))+"]", "  patches: ["+d.patch()+"]",
		"  components: [../part"+d.one("]", ", absent]\n  ignoreMissingComponents: true"),
		"  buildMetadata: ["+d.word("originAnnotations | transformerAnnotations")+"]",
		"  commonMetadata: {labels: {"+d.word("app | kustomize.toolkit.fluxcd.io/name")+": mine}, annotations: {on: 'off'}}"))
	f["repo/part/kustomization.yaml"] = "apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\n" +
		"configMapGenerator: [{name: part, literals: [a=b]}]\n" + d.some(3, "commonAnnotations: {part: x}")
	f["repo/app/thing.yaml"] = fluxObject(
		"example.com/v1",
		"Thing",
		"name: &name a"+d.one(
			"",
			", namespace: x",
			", labels: {app: web, v: "+d.scalar()+" }",
			", annotations: {v: "+d.scalar()+" }",
			", annotations: {v: a, v: b}",
		),
	) +
		"spec:\n  a: " + d.scalar() + "\n" +
		d.some(6, "  b: {*name : *name }", "  c: &c {p: 1}\n  d: {<<: *c, q: 2}", "status: {ready: true}", "---\n{}", "---\n# nothing")
	f["repo/app/sub/web.yml"] = fluxObject("apps/v1", d.one("Deployment", "StatefulSet"), "name: web") + fluxWorkload +
		d.some(6,
			"        envFrom: [{configMapRef: {name: settings}}]",
			"        typo: "+d.scalar(),
			"        resources:",
			"        ports: [{containerPort: 80}]",
		)
	sub := "sub/web.yml"
	if d.IntN(2) == 0 {
		sub = "sub"
		f["repo/app/sub/"+d.word("kustomization.yaml | kustomization.yml | Kustomization")] = "resources: [web.yml]\n" +
			d.some(5, "namespace: a", "namespace: b", "images: ["+d.image("v1")+"]", "nameprefix: n-")
	}
	if d.IntN(3) == 0 {
		name := d.word("extra.json | .hidden/extra.yaml | extra.txt | .github/extra.yaml | extra.YAML")
		f["repo/app/"+name] = `{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "extra"}}`
		f["repo/app/.sops.yaml"] = d.some(6, "creation_rules: []")
		f["repo/"+d.one("", "app/")+".sourceignore"] = d.some(4, "# comment", "sub/", "thing.*", "extra.*", "!thing.yaml")
		return f
	}
	f["repo/app/kustomization.yaml"] = d.word("resources | resources | Resources | bases") + ": [thing.yaml, " + sub + "]\n" + d.some(6,
		"namespace: own",
		"namespace: last",
		"namePrefix: own-",
		"nameSuffix: -1",
		"unknown: field",
		"images: ["+d.image("1.30 | 20240131 | v1 | 1e3 | 0123")+"]",
		"commonAnnotations: {k: "+d.scalar()+" }",
		"labels: [{pairs: {k: "+d.scalar()+" }, includeSelectors: "+d.word("true | no")+"}]",
		"patches: ["+d.patch()+"]",
		"configMapGenerator: [{name: settings, literals: [a=1]}]",
		"generatorOptions: {disableNameSuffixHash: yes}",
		"replicas: [{name: web, count: 0}]",
		"buildMetadata: [originAnnotations]",
		"replacements: [{source: {name: web}, targets: [{select: {kind: Thing}, fieldPaths: [spec.copy], options: {create: true}}]}]",
		"---\nnamespace: second")
	return f
}
