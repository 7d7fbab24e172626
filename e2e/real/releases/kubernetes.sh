#!/bin/sh
# kubernetes.sh VERSION FILE builds the control plane of a release such as 1.37.3 from Go modules, as one
# program. Tests use it for a release that they cannot download. It takes about ten minutes on two cores.
set -eu
version=$1 out=$2 work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cp "$(dirname "$0")/../../../providers/local/assets/kubernetes/main.go" "$work"
cd "$work"
export CGO_ENABLED=0 GOWORK=off
theirs=$(go list -m -f '{{.GoMod}}' "k8s.io/kubernetes@v$version")
# The result has the dependencies of the release, and the published modules in place of its directories.
sed -e 's|^module .*|module example.com/kubernetes|' -e "s|^\(.*\)\(k8s.io/[a-z-]*\) => ./staging/.*|\1\2 => \2 v0${version#1}|" "$theirs" >go.mod
go mod edit -require "k8s.io/kubernetes@v$version"
minor=${version#1.} stamps=
for package in k8s.io/component-base/version k8s.io/client-go/pkg/version; do
	stamps="$stamps -X $package.gitVersion=v$version -X $package.gitMajor=1 -X $package.gitMinor=${minor%.*}"
done
go build -mod=mod -trimpath -buildvcs=false -gcflags=all=-dwarf=false -ldflags "-s -w$stamps" -o "$out" .
