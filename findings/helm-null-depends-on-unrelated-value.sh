#!/usr/bin/env bash
# Expected: null in the values.yaml of a chart either removes the default of its subchart or does not,
# whatever other values are set.
#
# Actual: the null has no effect, until the user sets any unrelated value of that subchart. Then the
# default disappears.
#
# Seen in Helm v4.3.3, as bundled with Argo CD v3.6.6. Needs Go 1.27.
set -euo pipefail

dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
cd "$dir"

export GOWORK=off
argo=$(go list -m -f '{{.GoMod}}' github.com/argoproj/argo-cd/v3@v3.6.6)
cat >go.mod <<'MOD'
module example.com/finding
go 1.27.0
require (
	github.com/argoproj/argo-cd/v3 v3.6.6
	helm.sh/helm/v4 v4.3.3
	sigs.k8s.io/kustomize/kustomize/v5 v5.8.3
)
replace k8s.io/kube-openapi => k8s.io/kube-openapi v0.0.0-20260721132016-d427ff9ee9ad
MOD
# Argo CD can only be imported with its own replacements of Kubernetes modules.
sed -n 's/^\t\(k8s.io.* => .*\)/replace \1/p' "$argo" >>go.mod

go build -mod=mod -ldflags='-s -w' -o helm helm.sh/helm/v4/cmd/helm
mkdir -p top/charts/sub/templates
echo '{apiVersion: v2, name: top, version: 1.0.0, dependencies: [{name: sub, version: 1.0.0}]}' >top/Chart.yaml
echo 'sub: {user: null}' >top/values.yaml
echo '{apiVersion: v2, name: sub, version: 1.0.0}' >top/charts/sub/Chart.yaml
echo 'user: 472' >top/charts/sub/values.yaml
echo 'user: {{ .Values.user | default "none" }}' >top/charts/sub/templates/a.yaml
{ ./helm template top && ./helm template top --set sub.unrelated=1; } | grep '^user' | tee seen
diff seen - <<'SEEN'
user: 472
user: none
SEEN
echo "As described: an unrelated value decides whether the null counts."
