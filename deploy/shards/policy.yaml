# An account that can change a plan can allow the deletion of its cluster. RBAC cannot restrict a patch to one
# label, so this policy does.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: refloat-only-assigns-shards}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - {apiGroups: [refloat.dev], apiVersions: ["*"], operations: [UPDATE], resources: [recoveryplans]}
  matchConditions:
    - name: refloat
      expression: request.userInfo.username.matches('^system:serviceaccount:[^:]+:refloat-planner$')
  variables:
    # Each part of the object before and after the change, with the keys that may differ.
    - name: parts
      expression: |-
        [
          [dyn(oldObject), dyn(object), dyn(['metadata', 'status'])],
          [dyn(oldObject.metadata), dyn(object.metadata), dyn(['labels', 'managedFields'])],
          [dyn(oldObject.metadata.?labels.orValue({})), dyn(object.metadata.?labels.orValue({})), dyn(['refloat.dev/shard'])]
        ]
  validations:
    - expression: |-
        variables.parts.all(p,
          p[0].all(key, key in p[2] || key in p[1] && p[0][key] == p[1][key]) && p[1].all(key, key in p[2] || key in p[0]))
      message: Refloat may only set the label refloat.dev/shard of a plan
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: refloat-only-assigns-shards}
spec:
  policyName: refloat-only-assigns-shards
  validationActions: [Deny]
