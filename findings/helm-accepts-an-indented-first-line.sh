#!/usr/bin/env bash
# Expected: helm template fails if a template renders text that is not valid YAML.
#
# Actual: Helm removes the white space before each document, and only then parses it. So it accepts a template whose
# first line alone is indented, which is not valid YAML. For the same reason, it rejects a valid template in which all
# lines are indented. PyYAML is the second opinion on both texts.
#
# Seen in Helm 4.2.0. Needs micromamba.
set -euo pipefail

dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
cd "$dir"

micromamba create -q -y -p "$dir/tools" --override-channels -c conda-forge kubernetes-helm=4.2.0 pyyaml=6.0.3
export HOME=$dir PATH=$dir/tools/bin:$PATH

printf '%s\n' ' apiVersion: v1' 'kind: ConfigMap' 'metadata: {name: a}' >first.yaml
printf '%s\n' ' apiVersion: v1' ' kind: ConfigMap' ' metadata: {name: a}' >all.yaml
mkdir -p chart/templates
echo '{apiVersion: v2, name: chart, version: 1.0.0}' >chart/Chart.yaml

for text in first all; do
  cp $text.yaml chart/templates/a.yaml
  python -c 'import sys, yaml; yaml.safe_load(sys.stdin)' <$text.yaml 2>/dev/null && verdict=valid || verdict=invalid
  echo "$text.yaml is $verdict YAML"
  helm template chart 2>&1 || echo "exit code $?"
done | grep . | tee seen
diff seen - <<'SEEN'
first.yaml is invalid YAML
---
# Source: chart/templates/a.yaml
apiVersion: v1
kind: ConfigMap
metadata: {name: a}
all.yaml is valid YAML
Error: YAML parse error on chart/templates/a.yaml: error converting YAML to JSON: yaml: line 2: mapping values are not allowed in this context
Use --debug flag to render out invalid YAML
exit code 1
SEEN
echo "As described: Helm accepted the invalid text and rejected the valid one."
