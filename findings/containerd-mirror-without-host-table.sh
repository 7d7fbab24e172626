#!/usr/bin/env bash
# Expected: a hosts.toml with only "server = MIRROR" sends all pulls of a registry to the mirror. The
# tables [host."..."] are for more mirrors.
#
# Actual: without a table named host, containerd logs an error, ignores the whole file and asks the
# original registry. An empty "[host]" makes the same file work.
#
# Seen in containerd 1.6.20 of Debian 12. Needs apt.
set -euo pipefail

dir=$(mktemp -d)
trap 'kill $(jobs -p) 2>/dev/null; wait; rm -rf "$dir"' EXIT
cd "$dir"

apt-get download -qq 'containerd=1.6.20~ds1-1+deb12u3' 2>/dev/null
dpkg -x containerd_*.deb .
cat >config.toml <<TOML
version = 2
root = "$dir/root"
state = "$dir/state"
disabled_plugins = ["io.containerd.grpc.v1.cri", "io.containerd.internal.v1.opt"]
grpc = {address = "$dir/socket", uid = $(id -u), gid = $(id -g)}
ttrpc = {address = "$dir/socket.ttrpc", uid = $(id -u), gid = $(id -g)}
TOML
mkfifo ready
usr/bin/containerd --config config.toml >ready 2>&1 &
exec 3<ready
grep -q "successfully booted" <&3

# Nothing listens on either port, so the error shows which one is asked: 1 is the registry, 2 the mirror.
mkdir -p hosts/127.0.0.1:1
for extra in '' '[host]'; do
	printf 'server = "http://127.0.0.1:2"\n%s\n' "$extra" >hosts/127.0.0.1:1/hosts.toml
	out=$(usr/bin/ctr --address "$dir/socket" --connect-timeout 1m images pull --hosts-dir hosts 127.0.0.1:1/web:1 2>&1 || true)
	echo "with '$extra': $(grep -o 'dial tcp [0-9.:]*[0-9]' <<<"$out" | tail -1), decode errors: $(grep -c 'invalid `host` tree' <<<"$out" || true)"
done | tee seen
diff seen - <<'SEEN'
with '': dial tcp 127.0.0.1:1, decode errors: 1
with '[host]': dial tcp 127.0.0.1:2, decode errors: 0
SEEN
