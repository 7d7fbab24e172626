#!/usr/bin/env bash
# Expected: a BackupStorageLocation with accessMode ReadOnly needs only the right to read, and a
# restore from it is Completed. Velero's guide for disaster recovery sets that mode.
#
# Actual: Velero restores the objects, and then writes five files to the read-only location. If
# the credentials forbid that, the Restore has one error and is PartiallyFailed, although all
# objects are back.
#
# Seen in Velero 1.18.3 with its AWS plugin 1.14.3, SeaweedFS 4.18 and Kubernetes 1.34.3.
# Needs Go 1.27, micromamba, openssl, curl and root: Velero listens on all interfaces, so it gets
# a network namespace. The first build takes about ten minutes.
set -euo pipefail

fail() { echo "FAILED: $*" >&2 && exit 1; }
quietly() { "$@" >log 2>&1 || { tail -n 20 log >&2; fail "$1 $2"; }; }
# within SECONDS COMMAND... repeats the command until it succeeds.
within() {
  local deadline=$((SECONDS + $1))
  until "${@:2}" >/dev/null 2>&1; do ((SECONDS < deadline)) && sleep 1 || return 1; done
}

if [[ ${1:-} != isolated ]]; then
  script=$(realpath "$0") dir=$(mktemp -d -p /var/tmp)
  trap 'rm -rf "$dir"' EXIT
  cd "$dir"
  quietly micromamba create -y -p ./env --override-channels -c conda-forge \
    kubernetes-server=1.34.3 kubernetes-client=1.34.3 etcd=3.4.16 seaweedfs=4.18
  # This module pins Velero's server and its plugin.
  module=$(dirname "$script")/../e2e/real/data/programs/velero
  build() { CGO_ENABLED=0 GOFLAGS= quietly go -C "$module" build -buildvcs=false -trimpath -gcflags='all=-N -l -dwarf=false' -o "$dir/$1" "$2"; }
  build velero .
  build plugins/velero-plugin-for-aws github.com/vmware-tanzu/velero-plugin-for-aws/velero-plugin-for-aws
  cat "$(go -C "$module" list -m -f '{{.Dir}}' github.com/vmware-tanzu/velero)"/config/crd/*/bases/*.yaml >crds.yaml
  # The processes end with their namespace.
  unshare --net --pid --fork --kill-child --mount-proc bash "$script" isolated
  exit
fi

ip link set lo up
# Velero writes credentials to a fixed path in /tmp.
mount -t tmpfs tmpfs /tmp
export HOME=$PWD TMPDIR=/tmp PATH=$PWD/env/bin:$PATH KUBECONFIG=$PWD/kubeconfig VELERO_NAMESPACE=velero NO_PROXY='*'
echo "token,admin,admin,system:masters" >tokens
openssl genrsa -out key 2048 2>/dev/null
etcd >etcd.log 2>&1 &
kube-apiserver --etcd-servers=http://127.0.0.1:2379 --bind-address=127.0.0.1 --advertise-address=192.0.2.1 --cert-dir=tls \
  --endpoint-reconciler-type=none --token-auth-file=tokens --service-account-issuer=https://localhost \
  --service-account-key-file=key --service-account-signing-key-file=key >apiserver.log 2>&1 &
cat >identities.json <<'JSON'
{"identities": [
  {"name": "writer", "credentials": [{"accessKey": "writer", "secretKey": "example"}], "actions": ["Admin", "Read", "List", "Write"]},
  {"name": "reader", "credentials": [{"accessKey": "reader", "secretKey": "example"}], "actions": ["Read", "List"]}]}
JSON
mkdir s3
weed -logdir . server -dir s3 -ip 127.0.0.1 -master.peers none -volume.port 8380 -master.volumeSizeLimitMB 64 -volume.max 100 \
  -s3 -s3.config identities.json -filer.localSocket "$PWD/filer.sock" -s3.localSocket "$PWD/s3.sock" >weed.log 2>&1 &
cat >kubeconfig <<'YAML'
{apiVersion: v1, kind: Config, current-context: a, contexts: [{name: a, context: {cluster: a, user: a}}], users: [{name: a, user: {token: token}}],
  clusters: [{name: a, cluster: {server: "https://127.0.0.1:6443", insecure-skip-tls-verify: true}}]}
YAML
within 180 kubectl get --raw=/readyz || fail "the API server is not ready"
within 120 curl -sf -X POST http://127.0.0.1:8888/buckets/backups/ || fail "there is no bucket"

quietly kubectl create -f crds.yaml
quietly kubectl wait --for condition=Established crd --all
quietly kubectl create namespace velero
quietly kubectl create deployment velero -n velero --image example.com/velero # a restore reads it
quietly kubectl create namespace shop
quietly kubectl create configmap settings -n shop
for who in writer reader; do
  quietly kubectl create secret generic $who -n velero --from-literal=keys=$'[default]\naws_access_key_id='$who$'\naws_secret_access_key=example\n'
done
location() {
  quietly kubectl apply -n velero -f - <<YAML
{apiVersion: velero.io/v1, kind: BackupStorageLocation, metadata: {name: default}, spec: {default: true, provider: aws, accessMode: $1,
  credential: {name: $2, key: keys}, objectStorage: {bucket: backups},
  config: {region: us-east-1, s3ForcePathStyle: "true", s3Url: "http://127.0.0.1:8333", checksumAlgorithm: ""}}}
YAML
}
phase() { kubectl get "$1" -n velero -o jsonpath='{.status.phase}'; }
is() { [[ $(phase "$1") == "$2" ]]; }
create() { quietly kubectl create -n velero -f - <<<"{apiVersion: velero.io/v1, kind: $1, metadata: {name: $2}, spec: {$3}}"; }

location ReadWrite writer
./velero server --plugin-dir plugins >velero.log 2>&1 &
within 120 is backupstoragelocation/default Available || { tail -n 5 velero.log >&2; fail "the location is not available"; }
create Backup one "includedNamespaces: [shop]"
within 120 is backup/one Completed || fail "the backup is $(phase backup/one)"

echo "--- ReadOnly, with credentials that can write"
location ReadOnly writer
create Restore writer "backupName: one"
within 120 is restore/writer Completed || fail "the restore is $(phase restore/writer)"
curl -sf -H 'Accept: application/json' http://127.0.0.1:8888/buckets/backups/restores/writer/ | grep -o 'restores/writer/[^"]*' || fail "nothing was written"

echo "--- ReadOnly, with credentials that can only read"
location ReadOnly reader
quietly kubectl delete configmap settings -n shop
create Restore reader "backupName: one"
within 120 is restore/reader PartiallyFailed || fail "the restore is $(phase restore/reader)"
kubectl get configmap settings -n shop -o name
kubectl get restore/reader -n velero -o jsonpath='{.status.phase} with {.status.errors} error{"\n"}' | grep 'with 1 error'
echo "As described: Velero writes to a read-only location, and counts it as an error if it cannot."
