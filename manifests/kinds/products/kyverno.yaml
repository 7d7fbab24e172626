name: Kyverno
source: github.com/kyverno/kyverno
controllers:
  - images: [kyverno]
    handles: [ClusterPolicy.kyverno.io, Policy.kyverno.io, "*Policy.policies.kyverno.io"]
kinds:
  - match: [ClusterPolicy.kyverno.io, Policy.kyverno.io]
    admits: [spec.rules.match.resources.kinds, spec.rules.match.any.resources.kinds, spec.rules.match.all.resources.kinds]
  - match: ["*MutatingPolicy.policies.kyverno.io", "*GeneratingPolicy.policies.kyverno.io"]
    admits: [spec.matchConstraints.resourceRules.resources]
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
