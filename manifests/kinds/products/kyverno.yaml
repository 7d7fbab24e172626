name: Kyverno
source: github.com/kyverno/kyverno
kinds:
  - match: ["*.wgpolicyk8s.io", "*.openreports.io", "*.reports.kyverno.io"]
    transient: true
  - match: [ClusterPolicy.kyverno.io]
    creates:
      - {each: [spec.rules.generate], kind: "{kind}", names: ["{name}"], namespaces: ["*"], unordered: true}
  - match: ["*Policy.kyverno.io", "*Policy.policies.kyverno.io", "PolicyException.*kyverno.io"]
    harmless: true
---
object:
  apiVersion: kyverno.io/v1
  kind: ClusterPolicy
  spec: {rules: [{generate: {kind: Secret, name: pull}}, {validate: {}}, {generate: {kind: ConfigMap, name: zone}}]}
want:
  creates: Secret pull, ConfigMap zone
