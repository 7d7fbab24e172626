#!/bin/sh
# seaweedfs.sh DIR PORT [FLAG...] runs SeaweedFS on loopback: S3 at PORT, and its other servers at the next seven ports.
# It uses weed from PATH, or else installs it into bin/ with micromamba. Without arguments, it only installs it.
set -eu
bin=$(cd "$(dirname "$0")/.." && pwd)/bin
PATH=$PATH:$bin/seaweedfs/bin
command -v weed >/dev/null || micromamba create -q -y -p "$bin/seaweedfs" --override-channels -c conda-forge seaweedfs=4.18 || {
	echo "The tests need weed of SeaweedFS 4.18 or later. Put it or micromamba in PATH." >&2
	exit 1
}
[ $# != 0 ] || exit 0
dir=$1 port=$2
shift 2
mkdir -p "$dir/s3"
exec weed -logdir "$dir" server -dir "$dir/s3" -ip 127.0.0.1 -ip.bind 127.0.0.1 -master.volumeSizeLimitMB 64 -volume.max 100 \
	-s3 -s3.port "$port" -s3.port.grpc $((port + 1)) -s3.port.iceberg 0 -master.port $((port + 2)) -master.port.grpc $((port + 3)) \
	-volume.port $((port + 4)) -volume.port.grpc $((port + 5)) -filer.port $((port + 6)) -filer.port.grpc $((port + 7)) \
	-filer.localSocket "$dir/filer.sock" -s3.localSocket "$dir/s3.sock" "$@"
