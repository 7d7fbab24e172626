#!/bin/sh
# Runs a command in the new namespaces of run.sh, with loopback and the file OUTSIDE_HOSTS as /etc/hosts.
set -eu
ip link set lo up
mount --bind "$OUTSIDE_HOSTS" /etc/hosts
exec "$@"
