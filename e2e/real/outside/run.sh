#!/bin/sh
# Nights and drills with the AWS provider on the emulator moto, with external-dns and with Vault. The tests run in a
# network namespace that has only loopback and a file /etc/hosts of its own. NIGHTS=10 runs more nights.
set -eu
sh hack/containers.sh bin/refloat
bin/refloat sandbox assets --with kubeadm >/dev/null
export OUTSIDE_PROGRAMS="$PWD/bin/outside"
factory=e2e/real/outside/testdata/providers.go
aws=sigs.k8s.io/cluster-api-provider-aws/v2@v2.13.0 dns=sigs.k8s.io/external-dns@v0.22.0 conda="moto=5.1.22 flask flask-cors vault=2.0.1"
wanted="$aws $dns $conda $(cksum <$factory)"

# copy MODULE DIR copies the source of a module.
copy() {
	cp -r "$(cd / && go mod download -json "$1" | sed -n 's/.*"Dir": "\(.*\)",/\1/p')" "$2"
	chmod -R u+w "$2"
}

if [ "$(cat "$OUTSIDE_PROGRAMS/installed" 2>/dev/null)" != "$wanted" ]; then
	echo "Installing the AWS provider, external-dns, moto and Vault. With an empty compiler cache this takes up to 15 minutes." >&2
	rm -rf "$OUTSIDE_PROGRAMS" && mkdir -p "$OUTSIDE_PROGRAMS"
	# shellcheck disable=SC2086
	micromamba create -q -y -p "$OUTSIDE_PROGRAMS/conda" --override-channels -c conda-forge $conda
	copy $aws "$OUTSIDE_PROGRAMS/aws" && copy $dns "$OUTSIDE_PROGRAMS/dns"
	cp $factory "$OUTSIDE_PROGRAMS/dns/provider/factory/provider.go"
	# Without optimization, the compiler needs half the time. external-dns shares most of its packages with Refloat.
	go -C "$OUTSIDE_PROGRAMS/aws" build -buildvcs=false -trimpath '-gcflags=all=-N -l -dwarf=false' '-ldflags=-s -w' -o ../aws-provider .
	go -C "$OUTSIDE_PROGRAMS/dns" build -buildvcs=false -trimpath -gcflags=all=-dwarf=false '-ldflags=-s -w' -o ../external-dns .
	mv "$OUTSIDE_PROGRAMS/aws/config" "$OUTSIDE_PROGRAMS/aws-config"
	rm -rf "${OUTSIDE_PROGRAMS:?}/aws" "${OUTSIDE_PROGRAMS:?}/dns"
	echo "$wanted" >"$OUTSIDE_PROGRAMS/installed"
fi

OUTSIDE_HOSTS=$(mktemp) && export OUTSIDE_HOSTS
trap 'rm -f "$OUTSIDE_HOSTS"' EXIT
echo "127.0.0.1 localhost" >"$OUTSIDE_HOSTS"
isolated='unshare --net --mount sh '$PWD/e2e/real/outside/isolate.sh
sh hack/test.sh -tags real -timeout 0 -exec "$isolated" -run "$RUN" ./e2e/real/outside
