#!/usr/bin/env bash
# Expected: when a commit removes an annotation from an object, the next sync of Argo CD removes it from the cluster.
#
# Actual: with ServerSideApply=true, it is removed from a ConfigMap and stays on a Role. The Application is Synced.
#
# Cause: Argo CD first creates objects of RBAC as "kubectl auth reconcile" does. That request has another field manager,
# which keeps its share in the annotation when the server-side apply gives it up.
#
# Seen in Argo CD 3.4.3 with Kubernetes 1.34.3. Needs Linux, micromamba, git, ip and openssl.
set -euo pipefail

# The controller serves its metrics on all addresses, so the programs run in a network namespace of their own.
if [[ $# = 0 ]]; then
  dir=$(mktemp -d)
  trap 'rm -rf "$dir"' EXIT
  micromamba create -q -y -p "$dir/tools" --override-channels -c conda-forge \
    kubernetes-server=1.34.3 kubernetes-client=1.34.3 etcd argocd-cli=3.4.3 redis-server=8
  unshare --map-root-user --net bash "$0" "$dir"
  exit
fi
ip link set lo up

dir=$1
pids=()
cleanup() {
  for pid in "${pids[@]}"; do kill -KILL "$pid" 2>/dev/null || true; done
  wait 2>/dev/null
}
trap cleanup EXIT
cd "$dir"

fail() { echo "FAILED: $*" >&2 && exit 1; }
# within SECONDS COMMAND... repeats the command until it succeeds.
within() {
  local deadline=$((SECONDS + $1))
  until "${@:2}"; do ((SECONDS < deadline)) && sleep 1 || return 1; done
}

export HOME=$dir PATH=$dir/tools/bin:$PATH KUBECONFIG=$dir/kubeconfig
port=6443 token=$RANDOM$RANDOM$RANDOM
echo "$token,admin,admin,system:masters" >tokens
openssl genrsa -out key 2048 2>/dev/null
etcd --listen-client-urls=unix://client:0 --advertise-client-urls=unix://client:0 \
  --listen-peer-urls=unix://peer:0 --initial-advertise-peer-urls=unix://peer:0 \
  --initial-cluster=default=unix://peer:0 >etcd.log 2>&1 & pids+=($!)
kube-apiserver --etcd-servers=unix://client:0 --bind-address=127.0.0.1 --secure-port="$port" --cert-dir=tls \
  --advertise-address=192.0.2.1 --endpoint-reconciler-type=none --token-auth-file=tokens --service-account-issuer=https://localhost \
  --service-account-key-file=key --service-account-signing-key-file=key >apiserver.log 2>&1 & pids+=($!)
cat >kubeconfig <<END
{apiVersion: v1, kind: Config, current-context: it, contexts: [{name: it, context: {cluster: it, user: it, namespace: default}}], users: [{name: it, user: {token: "$token"}}],
 clusters: [{name: it, cluster: {server: "https://127.0.0.1:$port", certificate-authority: tls/apiserver.crt}}]}
END
within 120 kubectl get --raw=/readyz >/dev/null 2>&1 || { tail -n 5 apiserver.log >&2; fail "the API server is not ready"; }

for kind in Application ApplicationSet AppProject; do
  plural=${kind,,}s subresources='{}'
  [[ $kind != ApplicationSet ]] || subresources='{status: {}}'
  kubectl create -f - >/dev/null <<END
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: $plural.argoproj.io}
spec:
  group: argoproj.io
  scope: Namespaced
  names: {kind: $kind, plural: $plural}
  versions:
    - name: v1alpha1
      served: true
      storage: true
      subresources: $subresources
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
END
done
kubectl wait crd --all --for=condition=Established >/dev/null
kubectl create configmap argocd-cm >/dev/null
kubectl create secret generic argocd-secret --from-literal=server.secretkey=test >/dev/null
kubectl label configmap/argocd-cm secret/argocd-secret app.kubernetes.io/part-of=argocd >/dev/null
kubectl create -f - >/dev/null <<'END'
apiVersion: argoproj.io/v1alpha1
kind: AppProject
metadata: {name: default}
spec: {sourceRepos: ["*"], destinations: [{server: "*", namespace: "*"}]}
END

export ARGOCD_FAKE_IN_CLUSTER=true ARGOCD_GPG_ENABLED=false ARGOCD_ASK_PASS_SOCK=askpass.sock TMPDIR=$dir
export ARGOCD_PLUGINSOCKFILEPATH=$dir ARGOCD_TLS_DATA_PATH=$dir
redis=127.0.0.1:$((port + 1)) repos=127.0.0.1:$((port + 2))
redis-server --bind 127.0.0.1 --port $((port + 1)) --save '' >redis.log & pids+=($!)
ARGOCD_BINARY_NAME=argocd-repo-server argocd --address 127.0.0.1 --port $((port + 2)) \
  --metrics-address 127.0.0.1 --metrics-port 0 --redis "$redis" >repo-server.log 2>&1 & pids+=($!)
within 60 grep -q 'is listening' repo-server.log || fail "the repo server does not start"
ARGOCD_BINARY_NAME=argocd-application-controller argocd --metrics-port 0 --redis "$redis" --repo-server "$repos" \
  >controller.log 2>&1 & pids+=($!)

git init -q -b main repo
commit() { git -C repo add . && git -C repo -c user.name=test -c user.email=test@example.com commit -qm change; }
write() {
  cat >repo/all.yaml <<END
apiVersion: v1
kind: ConfigMap
metadata: {name: shop, labels: {release: "$1"}, annotations: {$2}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: shop, labels: {release: "$1"}, annotations: {$2}}
rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]
END
  commit
}
synced() {
  local fields='{.status.sync.status} {.status.operationState.phase} {.status.operationState.syncResult.revision}'
  [[ $(kubectl get application shop -o jsonpath="$fields") = "Synced Succeeded $(git -C repo rev-parse HEAD)" ]]
}

write 1 "owner: team-a"
kubectl create -f - >/dev/null <<END
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: shop}
spec:
  project: default
  source: {repoURL: "file://$dir/repo", path: ., targetRevision: main}
  destination: {server: https://kubernetes.default.svc, namespace: default}
  syncPolicy: {automated: {prune: true, selfHeal: true}, syncOptions: [ServerSideApply=true]}
END
within 120 synced || { tail -n 5 controller.log >&2; fail "the first commit is not synced"; }

write 2 ""
kubectl annotate application shop argocd.argoproj.io/refresh=normal >/dev/null
within 120 synced || fail "the second commit is not synced"

kubectl get role shop -o jsonpath='managers of the Role:{range .metadata.managedFields[*]} {.manager} ({.operation}){end}{"\n"}'
kubectl get configmap/shop role/shop \
  -o jsonpath='{range .items[*]}{.kind} release={.metadata.labels.release} owner={.metadata.annotations.owner}{"\n"}{end}' | tee seen
diff seen - <<'SEEN'
ConfigMap release=2 owner=
Role release=2 owner=team-a
SEEN
echo "As described: the Role keeps the annotation, and the Application is Synced."
