#!/bin/sh
# The store and S3 Object Lock, with SeaweedFS on loopback. It needs curl.
set -eu
seaweedfs=hack/seaweedfs.sh
work=$(mktemp -d)
server=
cleanup() {
	if [ -n "$server" ]; then
		kill -9 "$server" 2>/dev/null || true
		wait
		# SeaweedFS 4.18 creates a socket in /tmp for each gRPC port, and a killed server leaves them.
		rm -f /tmp/seaweedfs-*-grpc-$((port / 10))?.sock
	fi
	rm -rf "$work"
}
trap cleanup EXIT
trap 'exit 1' INT TERM

fail() {
	tail -n 20 "$work"/*.log >&2 || true
	echo "$1" >&2
	exit 1
}

sh "$seaweedfs" >"$work/install.log" 2>&1 || fail "SeaweedFS could not be installed."

# The ports are below those that the system hands out, and differ between two runs at the same time.
port=$((10000 + $$ % 900 * 10))
unset AWS_PROFILE AWS_SESSION_TOKEN AWS_ENDPOINT_URL_S3
export AWS_ACCESS_KEY_ID=test AWS_SECRET_ACCESS_KEY=only-for-tests AWS_REGION=us-east-1 AWS_ENDPOINT_URL="http://127.0.0.1:$port"
sh "$seaweedfs" "$work" $port >"$work/seaweedfs.log" 2>&1 &
server=$!

request() { curl -fsS -o /dev/null --noproxy '*' --max-time 60 --retry 120 --retry-delay 1 --retry-all-errors "$@" 2>"$work/curl.log"; }
s3() { request -X PUT --aws-sigv4 "aws:amz:$AWS_REGION:s3" --user "$AWS_ACCESS_KEY_ID:$AWS_SECRET_ACCESS_KEY" -H 'x-amz-content-sha256: UNSIGNED-PAYLOAD' "$@"; }
# The file shows that the volume server is ready, too.
{ s3 "$AWS_ENDPOINT_URL/plain" && s3 --data-binary ready "$AWS_ENDPOINT_URL/plain/ready"; } || fail "SeaweedFS did not start."

REFLOAT_TEST_TARGETS=s3://plain sh hack/test.sh -tags real -run "${RUN:-^Test(Targets|Real)}" ./internal/store ./recovery/point
