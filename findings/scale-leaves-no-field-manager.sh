#!/usr/bin/env bash
# Expected: after "kubectl scale", managedFields name kubectl as the manager of spec.replicas.
#
# Actual: they do so only if some manager owned that field before. If the Deployment was applied on the server without
# replicas, as is usual with an autoscaler, the new value has no manager. It then looks like a default.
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

# scaled NAME FIELDS applies a Deployment, scales it, and prints its managers.
scaled() {
  kubectl apply --server-side --field-manager=git -f - >/dev/null <<END
{"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "$1"}, "spec": {$2 "selector": {"matchLabels": {"app": "web"}},
 "template": {"metadata": {"labels": {"app": "web"}}, "spec": {"containers": [{"name": "web", "image": "example.com/web:1"}]}}}}
END
  kubectl scale deployment "$1" --replicas=5 >/dev/null
  kubectl get deployment "$1" --show-managed-fields -o jsonpath='{.spec.replicas} replicas, managers: {.metadata.managedFields[*].manager}'
}
within 30 kubectl get namespace default >/dev/null 2>&1 || fail "there is no namespace"
with=$(scaled with '"replicas": 1,') without=$(scaled without '')
echo "applied with replicas:    $with"
echo "applied without replicas: $without"
[[ $with = "5 replicas, "*kubectl* && $without = "5 replicas, managers: git" ]] || fail "the managers are not as described"
echo "As described."
