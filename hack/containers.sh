#!/bin/sh
# Installs and builds what nodes with containers need. The arguments are the path of refloat, and
# more PROGRAM:PACKAGE to install.
set -eu

if [ "$(id -u)" != 0 ]; then
	echo "This suite runs containers, so it needs root. Run make with sudo." >&2
	exit 1
fi

PATH=$PATH:/usr/sbin:/sbin
refloat=$1 missing=
shift
for pair in containerd:containerd runc:runc ip:iproute2 nft:nftables iptables:iptables slirp4netns:slirp4netns "$@"; do
	command -v "${pair%:*}" >/dev/null || missing="$missing ${pair#*:}"
done
[ -x /usr/lib/cni/ptp ] || [ -x /usr/libexec/cni/ptp ] || [ -x /opt/cni/bin/ptp ] || missing="$missing containernetworking-plugins"
if [ -n "$missing" ] && command -v apt-get >/dev/null; then
	echo "Installing with apt:$missing"
	apt-get update -qq
	# shellcheck disable=SC2086 # one argument for each package
	DEBIAN_FRONTEND=noninteractive apt-get install -qq -y --no-install-recommends $missing
fi
"$refloat" sandbox assets --nodes containers >/dev/null
