#!/usr/bin/env bash
# Expected: shortly before its timeout, a watch gets a bookmark with the resource version that the API server
# has reached, so that the next watch can begin there.
#
# Actual: after a write to the same kind in another namespace, it gets one only if it was already running. A
# watch that begins after that write, at an earlier version, ends without any event.
#
# Cause: the API server counts the past events that it has filtered out as sent, and drops a bookmark with the
# resource version of the last one.
#
# Seen in Kubernetes 1.34.3 and 1.36.3. Needs micromamba and openssl.
set -euo pipefail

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
# within SECONDS COMMAND... repeats the command until it succeeds.
within() {
  local deadline=$((SECONDS + $1))
  until "${@:2}"; do ((SECONDS < deadline)) && sleep 1 || return 1; done
}

micromamba create -q -y -p "$dir/tools" --override-channels -c conda-forge kubernetes-server=1.34.3 kubernetes-client=1.34.3 etcd
export HOME=$dir PATH=$dir/tools/bin:$PATH KUBECONFIG=$dir/kubeconfig
port=$((20000 + RANDOM % 10000)) token=$RANDOM$RANDOM$RANDOM
echo "$token,admin,admin,system:masters" >tokens
openssl genrsa -out key 2048 2>/dev/null
etcd --listen-client-urls=unix://client:0 --advertise-client-urls=unix://client:0 \
  --listen-peer-urls=unix://peer:0 --initial-advertise-peer-urls=unix://peer:0 \
  --initial-cluster=default=unix://peer:0 >etcd.log 2>&1 & pids+=($!)
kube-apiserver --etcd-servers=unix://client:0 --bind-address=127.0.0.1 --secure-port="$port" --cert-dir=tls \
  --endpoint-reconciler-type=none --token-auth-file=tokens --service-account-issuer=https://localhost \
  --service-account-key-file=key --service-account-signing-key-file=key >apiserver.log 2>&1 & pids+=($!)
cat >kubeconfig <<END
{apiVersion: v1, kind: Config, current-context: it, contexts: [{name: it, context: {cluster: it, user: it}}], users: [{name: it, user: {token: "$token"}}],
 clusters: [{name: it, cluster: {server: "https://127.0.0.1:$port", certificate-authority: tls/apiserver.crt}}]}
END
within 120 kubectl get --raw=/readyz >/dev/null 2>&1 || { tail -n 5 apiserver.log >&2; fail "the API server is not ready"; }

secrets=/api/v1/namespaces/default/secrets
version() { kubectl get --raw="$secrets" | grep -o '"resourceVersion":"[0-9]*"' | tr -dc 0-9; }
watch_from() { kubectl get --raw="$secrets?watch=1&resourceVersion=$1&allowWatchBookmarks=true&timeoutSeconds=8"; }
within 60 kubectl get namespace default kube-public >/dev/null 2>&1 || fail "the namespaces are missing"

before=$(version)
watch_from "$before" >running & running=$!
sleep 3
kubectl create secret generic elsewhere -n kube-public >/dev/null
watch_from "$before" >later
wait "$running"
echo "The watch that was running got: $(cat running)"
echo "The watch that began later got: $(cat later)"
grep -q BOOKMARK running || fail "the running watch got no bookmark"
[[ ! -s later ]] || fail "the later watch got an event"
echo "As described."
