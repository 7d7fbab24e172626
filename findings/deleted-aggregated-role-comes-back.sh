#!/usr/bin/env bash
# Expected: a deleted ClusterRole stays deleted.
#
# Actual: an aggregated ClusterRole can come back if a role that it aggregates is deleted just before it.
# The new one has no aggregationRule, labels or annotations. "helm uninstall --wait" then waits in vain.
#
# Cause: the aggregation controller reads the role from its cache, and writes the rules with server-side
# apply, which creates a missing object.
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
kube-controller-manager --kubeconfig=kubeconfig --controllers=clusterrole-aggregation --leader-elect=false --secure-port=0 \
  >manager.log 2>&1 & pids+=($!)

role='{"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRole",'
for i in {1..50}; do
  echo "$role"'"metadata": {"name": "part-'$i'", "labels": {"of": "whole-'$i'"}}, "rules": [{"apiGroups": [""], "resources": ["pods"], "verbs": ["get"]}]}'
  echo "$role"'"metadata": {"name": "whole-'$i'"}, "aggregationRule": {"clusterRoleSelectors": [{"matchLabels": {"of": "whole-'$i'"}}]}}'
done >roles.json
kubectl create -f roles.json >/dev/null
aggregated() { [[ $(kubectl get -f roles.json -o yaml | grep -c -- '- pods') = 100 ]]; }
within 60 aggregated || fail "the rules are not aggregated"

kubectl delete -f roles.json --wait=false >/dev/null
back() { kubectl get clusterroles -o name | grep whole- >back; }
within 10 back || fail "all roles stay deleted"
kubectl get "$(head -n 1 back)" -o yaml --show-managed-fields
echo "As described: $(wc -l <back) of 50 deleted roles came back."
