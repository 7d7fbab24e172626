#!/usr/bin/env bash
# Expected: a ServiceAccount has the rights of its groups, such as system:serviceaccounts:NAMESPACE.
# So a binding to that group lets Kyverno's background controller generate objects.
#
# Actual: the API server agrees, but Kyverno refuses the policy for missing permissions. It asks
# for the rights of the account by its name alone. A binding that names the account is accepted.
#
# Seen in Kyverno 1.19.1 with Kubernetes 1.34.3. Needs Go 1.27, micromamba, openssl and root:
# Kyverno listens on all interfaces, so it gets a network namespace. The first build takes about ten minutes.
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
  quietly micromamba create -y -p ./env --override-channels -c conda-forge kubernetes-server=1.34.3 kubernetes-client=1.34.3 etcd=3.4.16
  # This module pins Kyverno.
  module=$(dirname "$script")/../e2e/real/gitops/programs/operators
  CGO_ENABLED=0 quietly go -C "$module" build -trimpath -gcflags=all=-dwarf=false -ldflags='-s -w' -o "$dir/kyverno" \
    github.com/kyverno/kyverno/cmd/kyverno
  ln -s "$(go -C "$module" list -m -f '{{.Dir}}' github.com/kyverno/kyverno)/config/crds" crds
  # The processes end with their namespace.
  unshare --net --pid --fork --kill-child --mount-proc bash "$script" isolated
  exit
fi

ip link set lo up
export HOME=$PWD PATH=$PWD/env/bin:$PATH KUBECONFIG=$PWD/kubeconfig NO_PROXY='*'
echo "token,admin,admin,system:masters" >tokens
openssl genrsa -out key 2048 2>/dev/null
etcd >etcd.log 2>&1 &
kube-apiserver --etcd-servers=http://127.0.0.1:2379 --bind-address=127.0.0.1 --advertise-address=192.0.2.1 --cert-dir=tls \
  --endpoint-reconciler-type=none --token-auth-file=tokens --authorization-mode=RBAC --service-account-issuer=https://localhost \
  --service-account-key-file=key --service-account-signing-key-file=key >apiserver.log 2>&1 &
cat >kubeconfig <<'YAML'
{apiVersion: v1, kind: Config, current-context: a, contexts: [{name: a, context: {cluster: a, user: a}}], users: [{name: a, user: {token: token}}],
  clusters: [{name: a, cluster: {server: "https://127.0.0.1:6443", insecure-skip-tls-verify: true}}]}
YAML
within 180 kubectl get --raw=/readyz || fail "the API server is not ready"

quietly kubectl create -R -f crds/
quietly kubectl wait --for condition=Established crd --all
quietly kubectl create namespace kyverno
quietly kubectl create configmap kyverno -n kyverno
quietly kubectl create deployment kyverno -n kyverno --image example.com/kyverno # it reads its own Deployment
quietly kubectl create clusterrole generator --verb '*' --resource configmaps,namespaces
quietly kubectl create clusterrolebinding by-group --clusterrole generator --group system:serviceaccounts:kyverno
account=system:serviceaccount:kyverno:background
KYVERNO_NAMESPACE=kyverno KYVERNO_POD_NAME=kyverno KYVERNO_SERVICEACCOUNT_NAME=kyverno KYVERNO_DEPLOYMENT=kyverno \
  KYVERNO_ROLE_NAME=generator INIT_CONFIG=kyverno METRICS_CONFIG=metrics \
  ./kyverno --kubeconfig=kubeconfig --disableMetrics --caSecretName=ca --tlsSecretName=tls --serverIP=127.0.0.1:9443 \
  --backgroundServiceAccountName=$account >kyverno.log 2>&1 &

cat >policy.yaml <<'YAML'
apiVersion: kyverno.io/v1
kind: ClusterPolicy
metadata: {name: settings}
spec:
  rules:
    - name: settings
      match: {any: [{resources: {kinds: [Namespace]}}]}
      generate: {apiVersion: v1, kind: ConfigMap, name: settings, namespace: default, data: {data: {zone: a}}}
YAML
refused() { ! kubectl create --dry-run=server -f policy.yaml >answer 2>&1 && grep -q 'requires permissions' answer; }

echo "--- a binding to the group"
echo "the API server lets the account create a ConfigMap: $(kubectl auth can-i create configmaps -n default --as $account)"
kubectl auth can-i --quiet create configmaps -n default --as $account || fail "the group has no rights"
within 180 refused || { tail -n 5 kyverno.log answer >&2; fail "Kyverno does not refuse the policy"; }
cat answer

echo "--- a binding to the account"
quietly kubectl create clusterrolebinding by-name --clusterrole generator --serviceaccount kyverno:background
within 60 kubectl create --dry-run=server -f policy.yaml || fail "Kyverno still refuses the policy"
kubectl create -f policy.yaml 2>/dev/null
echo "As described: Kyverno ignores the rights that its account has through a group."
