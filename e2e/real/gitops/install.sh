#!/bin/sh
# install.sh installs the programs of this suite into the user's cache directory unless they are there, and links them
# into bin/real. TOOL=argocd or TOOL=flux installs only those of one tool.
set -eu
cd "$(dirname "$0")/../../.."
cache=${XDG_CACHE_HOME:-$HOME/.cache}/refloat/programs links=$PWD/bin/real
mkdir -p "$cache" "$links"

# conda PACKAGE PROGRAM links a program of a package of conda-forge, which is given as NAME=VERSION.
conda() {
	prefix=$cache/$(echo "$1" | tr = -)
	[ -x "$prefix/bin/$2" ] || micromamba create -q -y -p "$prefix" --override-channels -c conda-forge "$1" || {
		echo "Cannot install $1 from conda-forge. The tests need micromamba in PATH." >&2
		exit 1
	}
	ln -sf "$prefix/bin/$2" "$links/$2"
}

# flux DIR PROGRAM links a controller that the module in DIR pins, and its manifests as PROGRAM.config.
flux() {
	module=github.com/fluxcd/$2
	program=$cache/$2-$(cksum <"$1/go.mod" | cut -d' ' -f1)
	[ -x "$program" ] || {
		echo "Building $2, which takes some minutes the first time" >&2
		${GO:-go} -C "$1" build -ldflags='-s -w' -o "$program" "$module"
	}
	ln -sf "$program" "$links/$2"
	${GO:-go} -C "$1" mod download "$module"
	ln -sfn "$(${GO:-go} -C "$1" list -m -f '{{.Dir}}' "$module")/config" "$links/$2.config"
}

# These are the releases that this Argo CD bundles.
conda kustomize=5.8.1 kustomize
conda kubernetes-helm=3.19 helm
if [ "${TOOL:-}" != flux ]; then
	conda argocd-cli=3.4.3 argocd
	conda redis-server=8 redis-server
fi
if [ "${TOOL:-}" != argocd ]; then
	flux e2e/real/gitops/programs/helm-controller helm-controller
	flux e2e/support/testenv/fluxpeer/controller kustomize-controller
	flux e2e/real/software/programs/source-controller source-controller
fi
