#!/usr/bin/env bash
# Expected: a ConfigMap with less than the documented 1 MiB of data can be applied,
# especially if a server-side dry run accepted it.
#
# Actual: "kubectl apply --server-side" refuses it as too large if it has many short
# entries. The dry run accepts it, and "kubectl create" stores it. The same text in one
# entry can be applied.
#
# Cause: server-side apply also stores the name of every entry in metadata.managedFields,
# which counts towards etcd's limit of 1.5 MiB for a request. A dry run does not reach
# etcd. "create" silently omits managedFields if they make the object too large.
#
# Seen in Kubernetes 1.36.3 with etcd 3.6.8. Needs Go 1.27 and openssl.
set -euo pipefail

kubernetes=1.36.3 etcd=3.6.8

dir=$(mktemp -d)
pids=()
cleanup() {
  for pid in "${pids[@]}"; do kill -KILL "$pid" 2>/dev/null || true; done
  wait 2>/dev/null
  rm -rf "$dir"
}
trap cleanup EXIT
cd "$dir"

fail() { echo "FAILED: $*" >&2 && exit 1; }
quietly() { "$@" >log 2>&1 || { tail -n 20 log >&2; fail "$1 $2"; }; }
# within SECONDS COMMAND... repeats the command until it succeeds.
within() {
  local deadline=$((SECONDS + $1))
  until "${@:2}"; do ((SECONDS < deadline)) && sleep 1 || return 1; done
}

# Build the programs from their Go modules. The go.mod of Kubernetes refers to folders of
# its repository, so replace them by the published modules.
echo "Building Kubernetes $kubernetes and etcd $etcd (many minutes the first time)"
export GOFLAGS=-trimpath CGO_ENABLED=0 GOWORK=off
quietly go mod init example.com/finding
quietly go mod download "k8s.io/kubernetes@v$kubernetes"
parts=$(awk '/=> \.\/staging\// {print $1}' "$(go env GOMODCACHE)/cache/download/k8s.io/kubernetes/@v/v$kubernetes.mod")
for part in $parts; do go mod edit -replace="$part=$part@v0.${kubernetes#1.}"; done
programs=(k8s.io/kubernetes/cmd/kube-apiserver k8s.io/kubernetes/cmd/kubectl go.etcd.io/etcd/server/v3)
quietly go get "${programs[0]}@v$kubernetes" "${programs[1]}@v$kubernetes" "${programs[2]}@v$etcd"
quietly timeout --foreground 2h go build -o bin/ \
  -ldflags="-s -w -X k8s.io/component-base/version.gitVersion=v$kubernetes" "${programs[@]}"

# Start etcd on sockets in this folder, and an API server on 127.0.0.1.
export HOME=$dir PATH=$dir/bin:$PATH
unset KUBECONFIG
port=$((20000 + RANDOM % 10000)) token=$RANDOM$RANDOM$RANDOM
echo "$token,admin,admin,system:masters" >tokens
openssl genrsa -out key 2048 2>/dev/null
server --listen-client-urls=unix://client:0 --advertise-client-urls=unix://client:0 \
  --listen-peer-urls=unix://peer:0 --initial-advertise-peer-urls=unix://peer:0 \
  --initial-cluster=default=unix://peer:0 >etcd.log 2>&1 & pids+=($!)
kube-apiserver --etcd-servers=unix://client:0 --bind-address=127.0.0.1 --secure-port="$port" --cert-dir=tls \
  --endpoint-reconciler-type=none --token-auth-file=tokens --service-account-issuer=https://localhost \
  --service-account-key-file=key --service-account-signing-key-file=key >apiserver.log 2>&1 & pids+=($!)
k() {
  kubectl --server="https://127.0.0.1:$port" --certificate-authority=tls/apiserver.crt --token="$token" \
    --request-timeout=30s "$@"
}
within 120 k get --raw=/readyz >/dev/null 2>&1 || { tail -n 5 apiserver.log >&2; fail "the API server is not ready"; }
k version
server --version | sed -n 1p

# The texts of a shop, one "name=text" per line.
for i in {10001..23000}; do
  echo "shop.checkout.payment.message-$i.title=Text of message $i, shown once"
done >texts
echo "--- $(wc -l <texts) texts, $(wc -c <texts) bytes; the limit of a ConfigMap is 1048576"
k create configmap one-entry --from-file=texts --dry-run=client -o yaml >one.yaml
k create configmap many-entries --from-env-file=texts --dry-run=client -o yaml >many.yaml

echo "--- As one entry: apply"
k apply --server-side -f one.yaml || fail "the size alone is too much"

echo "--- As many entries: dry run, apply, create"
k apply --server-side --dry-run=server -f many.yaml || fail "the dry run refuses it, too"
if k apply --server-side -f many.yaml 2>refusal; then fail "it can be applied"; fi
cat refusal
grep -q 'request is too large' refusal || fail "refused for another reason"
k create -f many.yaml || fail "it can't be created either"
managers=$(k get configmap many-entries --show-managed-fields -o jsonpath='{.metadata.managedFields[*].manager}')
echo "Managers of its fields: ${managers:-none}"
[[ -z $managers ]] || fail "create keeps managedFields"
echo "As described: the dry run accepted what apply refused, and create stored it."
