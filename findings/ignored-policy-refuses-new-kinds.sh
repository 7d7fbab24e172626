#!/usr/bin/env bash
# Expected: a MutatingAdmissionPolicy with "failurePolicy: Ignore" never blocks a request.
# If the policy cannot be applied, it is skipped.
#
# Actual: right after a CustomResourceDefinition adds a new API group, the API server
# refuses to create an object of the new kind with error 503, although the definition is
# Established. Without the policy it accepts the same object.
#
# Cause: to run a mutation, the API server needs the schema of the kind. It only reads the
# list of schemas every 5 seconds. If the group is not in the list yet, it refuses the
# object before it checks failurePolicy. This happens with every policy that matches the
# new object, whatever its patch type.
#
# Seen in Kubernetes 1.36.3. Needs Go 1.27 and openssl.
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

# first_widget GROUP defines the kind Widget in a new API group, waits until the
# definition is Established, and creates one widget.
first_widget() {
  k create -f - >/dev/null <<EOF
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.$1}
spec:
  group: $1
  scope: Cluster
  names: {kind: Widget, plural: widgets}
  versions:
  - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}
EOF
  k wait --for=condition=Established --timeout=30s "crd/widgets.$1"
  widget "$1" | k create -f -
}
widget() { printf 'apiVersion: %s/v1\nkind: Widget\nmetadata: {name: first}\n' "$1"; }

echo "--- Without a policy"
for i in 1 2 3 4 5; do first_widget "before$i.example.com" || fail "refused without a policy"; done

echo "--- With a policy that says failurePolicy: Ignore"
k create -f - <<'EOF'
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata: {name: add-label}
spec:
  failurePolicy: Ignore
  reinvocationPolicy: Never
  matchConstraints:
    resourceRules: [{apiGroups: ["*"], apiVersions: ["*"], operations: [CREATE], resources: [widgets]}]
  mutations:
  - patchType: ApplyConfiguration
    applyConfiguration:
      expression: 'Object{metadata: Object.metadata{labels: {"team": "blue"}}}'
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata: {name: add-label}
spec: {policyName: add-label}
EOF
works() { widget before1.example.com | sed s/first/second/ | k create --dry-run=server -o yaml -f - | grep team; }
within 60 works || fail "the policy has no effect"

# Sometimes a new group is already in the list, so try up to 10.
refused=
for i in {1..10}; do
  group=after$i.example.com
  first_widget "$group" 2>refusal || { refused=yes && break; }
done
[[ $refused ]] || fail "no widget was refused: failurePolicy: Ignore is obeyed"
cat refusal
grep -q 'ServiceUnavailable.*Kind=Widget not found' refusal || fail "refused for another reason"

echo "--- The same widget, tried again until it is accepted"
accepted() { widget "$group" | k create -f - 2>/dev/null; }
within 60 accepted || fail "still refused after a minute"
k get "widgets.$group" --show-labels
echo "As described: a policy with failurePolicy: Ignore refused a valid object."
