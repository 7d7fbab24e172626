#!/bin/sh
# The image and the chart of a release: Helm installs them in containers, and that controller rebuilds a cluster.
set -eu
sh hack/containers.sh bin/refloat
tools=$PWD/bin/image-tools
PATH=$PATH:$tools/bin
if ! { command -v helm && command -v ko && command -v kubectl; } >/dev/null; then
	micromamba create -q -y -p "$tools" --override-channels -c conda-forge kubernetes-helm=4.2.0 ko=0.18.1 kubernetes-client=1.34.3 || {
		echo "The test needs helm, ko and kubectl. Put them or micromamba in PATH." >&2
		exit 1
	}
fi
sh hack/test.sh -tags real -timeout 30m -run "$RUN" ./e2e/real/image
