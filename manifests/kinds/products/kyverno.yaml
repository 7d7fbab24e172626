name: Kyverno
source: github.com/kyverno/kyverno
# These parts are code:
# - manifests/lint/producers.go finds the objects that a ClusterPolicy generates.
kinds:
  - match: ["*.wgpolicyk8s.io", "*.openreports.io", "*.reports.kyverno.io"]
    transient: true
