name: Gatekeeper
ran: 3.23.1
source: github.com/open-policy-agent/gatekeeper
controllers:
  - images: [gatekeeper]
    handles: ["*.*.gatekeeper.sh"]
kinds:
  - match: ["*.mutations.gatekeeper.sh"]
    admits: [spec.applyTo.kinds, spec.match.kinds.kinds]
    mutations: [spec]
  - match: ["*.mutations.gatekeeper.sh", "*.constraints.gatekeeper.sh"]
    health:
      rules:
        - when: size(status.?byPod.orValue([])) == 0 || status.byPod.exists(p, p.?enforced.orValue(false) != true)
          status: Progressing
          message: not all pods of Gatekeeper enforce it yet
  - match: [ConstraintTemplate.templates.gatekeeper.sh]
    health:
      rules:
        - when: status.?created.orValue(false) != true
          status: Progressing
          message: its operator has not created the CRD of its constraints yet
    # The resource name of a constraint is its kind in lower case.
    defines:
      - {group: constraints.gatekeeper.sh, kind: "{spec.crd.spec.names.kind}", versions: [v1, v1beta1, v1alpha1]}
  - match: ["*.templates.gatekeeper.sh", "*.constraints.gatekeeper.sh", "*.mutations.gatekeeper.sh"]
    harmless: true
---
object:
  apiVersion: templates.gatekeeper.sh/v1
  kind: ConstraintTemplate
  status: {created: false}
want:
  health: 'Progressing: its operator has not created the CRD of its constraints yet'
---
object:
  apiVersion: templates.gatekeeper.sh/v1
  kind: ConstraintTemplate
  spec: {crd: {spec: {names: {kind: Owned}}}}
want:
  defines: Owned.constraints.gatekeeper.sh [v1 v1beta1 v1alpha1]
---
object: {apiVersion: templates.gatekeeper.sh/v1, kind: ConstraintTemplate, spec: {crd: 1}}
want:
  defines: ""
---
object: {apiVersion: mutations.gatekeeper.sh/v1, kind: Assign, status: {byPod: [{id: audit, enforced: true}, {id: webhook}]}}
want:
  health: 'Progressing: not all pods of Gatekeeper enforce it yet'
---
object: {apiVersion: constraints.gatekeeper.sh/v1beta1, kind: NoLatest, status: {byPod: [{id: audit, enforced: true}]}}
want:
  health: Healthy
