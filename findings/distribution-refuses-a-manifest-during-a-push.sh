#!/usr/bin/env bash
# Expected: a registry accepts a valid manifest, also while another client pushes a blob of that manifest
# again. This happens when several artifacts with the empty config "{}" are pushed to a new repository.
#
# Actual: with the filesystem driver, Distribution now and then answers 400 DIGEST_INVALID. The same
# request succeeds a moment later. It probably reads the link file of the blob while it is rewritten.
#
# Seen in Distribution 2.8.2 (docker-registry of Debian 12). Needs apt and curl.
set -euo pipefail

dir=$(mktemp -d)
trap 'kill $(jobs -p) 2>/dev/null || true; wait; rm -rf "$dir"' EXIT
cd "$dir"
{ apt-get download 'docker-registry=2.8.2*' && dpkg-deb -x docker-registry_*.deb .; } >log 2>&1 || { cat log >&2; exit 1; }
host=127.0.0.1:${PORT:-15123}
echo "{version: 0.1, storage: {filesystem: {rootdirectory: $dir/data}}, http: {addr: '$host'}}" >config.yaml
usr/bin/docker-registry serve config.yaml >log 2>&1 &
curl -fs -o /dev/null --retry 30 --retry-delay 1 --retry-all-errors "$host/v2/"

digest=sha256:$(printf '{}' | sha256sum | cut -d ' ' -f 1)
push() {
	curl -fs -X PUT -H 'Content-Type: application/octet-stream' --data-binary '{}' \
		"$(curl -fs -X POST -w '%header{location}' "$host/v2/repo/blobs/uploads/")&digest=$digest"
}
type=application/vnd.oci.image.manifest.v1+json
manifest='{"schemaVersion":2,"mediaType":"'$type'","config":{"mediaType":"application/vnd.example","size":2,"digest":"'$digest'"},"layers":[]}'
tag() { curl -s -w '%{http_code}\n' -X PUT -H "Content-Type: $type" --data-binary "$manifest" "$host/v2/repo/manifests/tag[1-200]"; }

push
[ "$(tag | sort -u)" = 201 ]
while push; do :; done &
for _ in $(seq 50); do
	if tag | grep DIGEST_INVALID >seen; then
		head -n 1 seen
		echo "As described: the manifest that was accepted 200 times is refused during a push of its config."
		exit 0
	fi
done
exit 1
