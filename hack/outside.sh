#!/bin/sh
# outside.sh COMMAND... installs the programs of e2e/outside into bin/outside, unless they are there. Then it runs
# the command in that directory, in a network namespace that has only loopback and a file /etc/hosts of its own.
set -eu
cd "$(dirname "$0")/../e2e/outside"
export OUTSIDE_PROGRAMS="$(cd ../.. && pwd)/bin/outside" CGO_ENABLED=0
aws=sigs.k8s.io/cluster-api-provider-aws/v2@v2.13.0 dns=sigs.k8s.io/external-dns@v0.22.0 conda="moto=5.1.22 flask flask-cors vault=2.0.1"
wanted="$aws $dns $conda $(cksum <testdata/providers.go)"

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
	cp testdata/providers.go "$OUTSIDE_PROGRAMS/dns/provider/factory/provider.go"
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
unshare --net --mount sh -c 'ip link set lo up && mount --bind "$OUTSIDE_HOSTS" /etc/hosts && exec "$@"' sh "$@"
