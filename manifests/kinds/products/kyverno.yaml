name: Kyverno
ran: 1.19.1
source: github.com/kyverno/kyverno
controllers:
  - images: [kyverno, kyverno/background-controller]
    handles: ["*.kyverno.io", "*.*.kyverno.io", "*.wgpolicyk8s.io"]
kinds:
  - match: [ClusterPolicy.kyverno.io, Policy.kyverno.io]
    admits: [spec.rules.match.resources.kinds, spec.rules.match.any.resources.kinds, spec.rules.match.all.resources.kinds]
    mutations: [spec.rules.mutate]
  - match: ["*MutatingPolicy.policies.kyverno.io", "*GeneratingPolicy.policies.kyverno.io"]
    admits: [spec.matchConstraints.resourceRules.resources]
    mutations: [spec.mutations]
  - match: ["*Policy.policies.kyverno.io"]
    except: ["*DeletingPolicy.policies.kyverno.io"]
    health:
      rules:
        - when: status.?conditionStatus.ready.orValue(false) != true
          status: Progressing
          message: Kyverno does not enforce it yet
          details: [status.conditionStatus.message]
  - match: [MutatingWebhookConfiguration.admissionregistration.k8s.io, ValidatingWebhookConfiguration.admissionregistration.k8s.io, Secret]
    derived:
      - when: "['webhook', 'cert'].exists(of, labels[?(of + '.kyverno.io/managed-by')].orValue('') == 'kyverno')"
        by: [kyverno, cleanup-controller]
        unlessEdited: true
        why: Kyverno creates its webhooks and their certificates
  - match: ["*.*"]
    derived:
      - from: {kind: ClusterPolicy.kyverno.io, names: ["{metadata.labels.generate.kyverno.io/policy-name}"], namespaces: ["*"]}
        by: [background-controller]
        unlessEdited: true
        why: a policy of Kyverno generates it
      - from: {kind: GeneratingPolicy.policies.kyverno.io, names: ["{metadata.labels.generate.kyverno.io/policy-name}"], namespaces: ["*"]}
        by: [background-controller]
        unlessEdited: true
        why: a policy of Kyverno generates it
      - from: {kind: Policy.kyverno.io, names: ["{metadata.labels.generate.kyverno.io/policy-name}"]}
        by: [background-controller]
        unlessEdited: true
        why: a policy of Kyverno generates it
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
---
object: {apiVersion: policies.kyverno.io/v1, kind: MutatingPolicy, status: {conditionStatus: {ready: false}}}
want:
  health: 'Progressing: Kyverno does not enforce it yet'
---
object:
  apiVersion: v1
  kind: Secret
  metadata: {name: kyverno-ca, labels: {cert.kyverno.io/managed-by: kyverno}, managedFields: [{manager: kyverno}]}
want:
  derived: Kyverno creates its webhooks and their certificates
