#!/bin/sh
# Prints the signed and verified report of a drill as HTML, for the image in the guides. The drill runs in a sandbox of
# its own, with the production cluster of examples/shop at the current commit.
set -eu
refloat=${REFLOAT:-$PWD/bin/refloat}
dir=$(mktemp -d)
trap '"$refloat" sandbox down --purge --dir "$dir/sandbox" >&2; rm -rf "$dir"' EXIT

"$refloat" sandbox up --dir "$dir/sandbox" >&2
export KUBECONFIG="$dir/sandbox/kubeconfig"
openssl genpkey -algorithm ed25519 -out "$dir/key.pem"
openssl pkey -in "$dir/key.pem" -pubout -out "$dir/pub.pem"
kubectl create secret generic attestation-key --from-file="$dir/key.pem" >&2
git clone --quiet . "$dir/repository"
git -C "$dir/repository" checkout --quiet -B main
kubectl apply -f - >&2 <<PLAN
apiVersion: refloat.dev/v1beta1
kind: RecoveryPlan
metadata: {name: shop, namespace: default}
spec:
  source: {url: "file://$dir/repository", ref: {branch: main}}
  cluster: {name: shop, path: examples/cluster}
  state: [{path: examples/shop/clusters/prod}]
  objective: {recoveryTime: 30m}
  verify: {attestationSecretRef: {name: attestation-key}}
PLAN
"$refloat" drill shop --reason "Quarterly recovery test" --report-dir "$dir/out" >&2
"$refloat" run check-attestation "$dir"/out/*.attestation.json --public-key "$dir/pub.pem" -o html >"$dir/report.html"
# A temporary path would tell readers nothing.
sed "s#$dir/repository#git.example.com/fleet#g" "$dir/report.html"
