# An account that can change the source of a Kustomization can make Flux apply anything. RBAC cannot
# restrict a patch to some fields, so this policy does.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: refloat-only-suspends}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [kustomize.toolkit.fluxcd.io, helm.toolkit.fluxcd.io, argoproj.io]
        apiVersions: ["*"]
        operations: [UPDATE]
        resources: [kustomizations, helmreleases, applications]
  matchConditions:
    - name: refloat
      expression: request.userInfo.username.matches('^system:serviceaccount:[^:]+:refloat-(destroyer|elsewhere)$')
  variables:
    # Each part of the object before and after the change, with the keys that may differ.
    - name: parts
      expression: |-
        [
          [dyn(oldObject), dyn(object), dyn(['metadata', 'spec'])],
          [dyn(oldObject.spec), dyn(object.spec), dyn(['suspend'])],
          [dyn(oldObject.metadata), dyn(object.metadata), dyn(['annotations', 'generation', 'managedFields'])],
          [dyn(oldObject.metadata.?annotations.orValue({})), dyn(object.metadata.?annotations.orValue({})),
            dyn(['refloat.dev/suspended-for', 'reconcile.fluxcd.io/requestedAt', 'argocd.argoproj.io/skip-reconcile'])]
        ]
  validations:
    - expression: |-
        variables.parts.all(p,
          p[0].all(key, key in p[2] || key in p[1] && p[0][key] == p[1][key]) && p[1].all(key, key in p[2] || key in p[0]))
      message: Refloat may only suspend and resume this object
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: refloat-only-suspends}
spec:
  policyName: refloat-only-suspends
  validationActions: [Deny]
