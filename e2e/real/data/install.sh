#!/bin/sh
# Installs the programs of this suite that its tests do not build.
set -eu
sh hack/containers.sh bin/refloat barman-cloud-backup:barman-cli-cloud pg_ctlcluster:postgresql
sh hack/seaweedfs.sh
