name: Kyverno
source: github.com/kyverno/kyverno
kinds:
  - match: ["*.wgpolicyk8s.io", "*.openreports.io", "*.reports.kyverno.io"]
    transient: true
