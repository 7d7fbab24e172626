name: Gatekeeper
source: github.com/open-policy-agent/gatekeeper
# These parts are code:
# - manifests/kinds.go finds the kind that a ConstraintTemplate defines.
kinds:
  - match: [ConstraintTemplate.templates.gatekeeper.sh]
    health:
      rules:
        - when: status.?created.orValue(false) != true
          status: Progressing
          message: its operator has not created the CRD of its constraints yet
---
object:
  apiVersion: templates.gatekeeper.sh/v1
  kind: ConstraintTemplate
  status: {created: false}
want:
  health: 'Progressing: its operator has not created the CRD of its constraints yet'
