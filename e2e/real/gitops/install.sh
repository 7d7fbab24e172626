#!/bin/sh
# install.sh installs the programs of this suite into the user's cache directory unless they are there, and links them
# into bin/real. TOOL=argocd, TOOL=flux or TOOL=operators installs only those.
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

# build DIR PROGRAM PACKAGE links a program that the module in DIR pins.
build() {
	program=$cache/$2-$(cksum <"$1/go.mod" | cut -d' ' -f1)
	[ -x "$program" ] || {
		echo "Building $2, which takes some minutes the first time" >&2
		${GO:-go} -C "$1" build -ldflags='-s -w' -o "$program" "$3"
	}
	ln -sf "$program" "$links/$2"
}

# manifests DIR PROGRAM MODULE PATH links a directory of a module that DIR pins as PROGRAM.config.
manifests() {
	${GO:-go} -C "$1" mod download "$3"
	ln -sfn "$(${GO:-go} -C "$1" list -m -f '{{.Dir}}' "$3")/$4" "$links/$2.config"
}

# flux DIR PROGRAM links a controller of Flux and its manifests.
flux() {
	build "$1" "$2" "github.com/fluxcd/$2"
	manifests "$1" "$2" "github.com/fluxcd/$2" config
}

# operator PROGRAM MODULE PACKAGE CRDS links an operator and its CRDs. The last two are paths in the module.
operator() {
	build e2e/real/gitops/programs/operators "$1" "$2/$3"
	manifests e2e/real/gitops/programs/operators "$1" "$2" "$4"
}

# external_secrets VERSION links External Secrets and its CRDs. It would compile the SDKs of all clouds, and has no build tags
# in this version, so a copy of the module registers only the fake provider. The module's own go.sum pins the rest.
external_secrets() {
	module=github.com/external-secrets/external-secrets program=$cache/external-secrets-$1
	source=$(cd / && ${GO:-go} mod download "$module@$1" && ${GO:-go} list -m -f '{{.Dir}}' "$module@$1")
	[ -x "$program" ] || (
		echo "Building external-secrets, which takes some minutes the first time" >&2
		copy=$(mktemp -d)
		trap 'rm -rf "$copy"' EXIT
		cp -R "$source/." "$copy"
		chmod -R u+w "$copy"
		for part in provider generator; do
			echo "package register; import _ \"$module/pkg/$part/fake\"" >"$copy/pkg/$part/register/register.go"
		done
		${GO:-go} -C "$copy" build -trimpath -ldflags='-s -w' -o "$program" .
	)
	ln -sf "$program" "$links/external-secrets"
	ln -sfn "$source/config/crds/bases" "$links/external-secrets.config"
}

# metallb VERSION links MetalLB's controller and its CRDs. It needs newer libraries than the other operators allow.
metallb() {
	module=go.universe.tf/metallb program=$cache/metallb-$1
	source=$(cd / && ${GO:-go} mod download "$module@$1" && ${GO:-go} list -m -f '{{.Dir}}' "$module@$1")
	[ -x "$program" ] || ${GO:-go} -C "$source" build -ldflags='-s -w' -o "$program" ./controller
	ln -sf "$program" "$links/metallb"
	ln -sfn "$source/config/crd/bases" "$links/metallb.config"
}

selected() { [ "${TOOL:-$1}" = "$1" ]; }

if selected argocd || selected flux; then
	# These are the releases that this Argo CD bundles.
	conda kustomize=5.8.1 kustomize
	conda kubernetes-helm=3.19 helm
fi
if selected argocd; then
	conda argocd-cli=3.4.3 argocd
	conda redis-server=8 redis-server
fi
if selected flux; then
	flux e2e/real/gitops/programs/helm-controller helm-controller
	flux e2e/support/testenv/fluxpeer/controller kustomize-controller
	flux e2e/real/software/programs/source-controller source-controller
fi
if selected operators; then
	operator kro github.com/kubernetes-sigs/kro cmd/controller helm/crds
	operator sealed-secrets-controller github.com/bitnami/sealed-secrets cmd/controller helm/sealed-secrets/crds
	build e2e/real/gitops/programs/operators kubeseal github.com/bitnami/sealed-secrets/cmd/kubeseal
	operator trust-manager github.com/cert-manager/trust-manager cmd/trust-manager deploy/crds
	operator prometheus-operator github.com/prometheus-operator/prometheus-operator cmd/operator example/prometheus-operator-crd
	external_secrets v0.16.2
	operator argo-rollouts github.com/argoproj/argo-rollouts cmd/rollouts-controller manifests/crds
	metallb v0.16.2
	build e2e/real/gitops/programs/operators reloader github.com/stakater/Reloader
	build e2e/real/gitops/programs/operators gatekeeper github.com/open-policy-agent/gatekeeper/v3
	manifests e2e/real/gitops/programs/operators gatekeeper github.com/open-policy-agent/gatekeeper/v3 deploy
	operator kyverno github.com/kyverno/kyverno cmd/kyverno config/crds
	build e2e/real/gitops/programs/operators background-controller github.com/kyverno/kyverno/cmd/background-controller
	build e2e/real/gitops/programs/keda keda github.com/kedacore/keda/v2/cmd/operator
	manifests e2e/real/gitops/programs/keda keda github.com/kedacore/keda/v2 config/crd/bases
fi
