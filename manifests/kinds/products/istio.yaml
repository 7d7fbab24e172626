name: Istio
source: github.com/istio/istio
controllers:
  - images: [pilot]
    creates:
      - {kind: ConfigMap, names: [istio-ca-root-cert], namespace: "*"}
      - {kind: Secret, names: [istio-ca-secret]}
