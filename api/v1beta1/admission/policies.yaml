# The users in a run and in an approval must be the users that the API server authenticated.
# Otherwise, users could approve their own runs under another name.
# Users who cannot update runs are developers. They can only wake the plans for which they have the verb
# wake, and put them to sleep.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refloat-run-requester
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - {apiGroups: [refloat.dev], apiVersions: ["*"], operations: [CREATE], resources: [recoveryruns]}
  variables:
    - name: operator
      expression: "authorizer.group('refloat.dev').resource('recoveryruns').namespace(request.namespace).check('update').allowed()"
    # Only listed fields are allowed, so that developers do not get a new one by default. Labels, annotations, owners
    # and finalizers change what Refloat and Kubernetes do with a run.
    - name: plain
      expression: >-
        !has(object.metadata.labels) && !has(object.metadata.annotations) && !has(object.metadata.ownerReferences) && !has(object.metadata.finalizers) &&
        object.spec.?requestedBy.orValue('') == request.userInfo.username &&
        dyn(object.spec).all(field, field in ['planRef', 'operation', 'reason', 'requestedBy', 'expect', 'point']) &&
        dyn(object.spec).?point.orValue({}).size() == 0 && !object.spec.?expect.?state.hasValue()
    # The random end keeps developers from taking the name of a run that a schedule will create.
    - name: verb
      expression: "['wake', 'sleep'].filter(verb, object.metadata.name.size() == object.spec.planRef.name.size() + verb.size() + 7 && object.metadata.name.startsWith(object.spec.planRef.name + '-' + verb + '-'))"
    # Without a UID, a rebuild deletes nothing.
    - name: wakes
      expression: "variables.verb == ['wake'] && object.spec.operation == 'Rebuild' && !object.spec.?expect.?clusterUID.hasValue()"
    # The controller refuses a teardown of this name unless a schedule deletes the cluster anyway.
    - name: sleeps
      expression: "variables.verb == ['sleep'] && object.spec.operation == 'Teardown'"
  validations:
    # The repetition of a run keeps its user, who cannot approve it either.
    - expression: "object.spec.?requestedBy.orValue('') in ['', request.userInfo.username] || has(object.spec.skipped)"
      messageExpression: "'spec.requestedBy must be the user who creates the run, ' + request.userInfo.username + ', or empty'"
    # A run of a schedule counts as requested by the user who last changed the schedule.
    - expression: "!has(object.spec.schedule) && !has(object.spec.proposal) && !has(object.spec.skipped) || authorizer.group('refloat.dev').resource('recoveryschedules').subresource('status').namespace(request.namespace).check('update').allowed()"
      message: only the controller can set spec.schedule, spec.proposal and spec.skipped
    - expression: "variables.operator || variables.plain && (variables.wakes || variables.sleeps)"
      messageExpression: "request.userInfo.username + ' can only start the runs of refloat wake and refloat sleep. For others, ask for a RoleBinding to the role refloat-operator in namespace ' + request.namespace"
      reason: Forbidden
    - expression: "variables.operator || authorizer.group('refloat.dev').resource('recoveryplans').namespace(request.namespace).name(object.spec.planRef.name).check('wake').allowed()"
      messageExpression: "request.userInfo.username + ' cannot wake, sleep or snooze plan ' + object.spec.planRef.name + '. Ask for a RoleBinding to a Role with the verb wake on this plan in namespace ' + request.namespace"
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refloat-run-requester
spec:
  policyName: refloat-run-requester
  validationActions: [Deny]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refloat-approver
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - {apiGroups: [refloat.dev], apiVersions: ["*"], operations: [CREATE], resources: [runapprovals]}
  validations:
    - expression: "object.spec.approvedBy == request.userInfo.username"
      messageExpression: "'spec.approvedBy must be the user who creates the approval, ' + request.userInfo.username"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refloat-approver
spec:
  policyName: refloat-approver
  validationActions: [Deny]
---
# The user who last changed a schedule, or the teardown rules of a plan, cannot approve the runs
# that follow from it. Neither can the user who last changed the promoted commit. Each has their own
# annotation, so that one change does not release the other user. A plan with NeedsApproval has to
# name them. A schedule may leave the name out, but then its runs cannot be approved. The policy in
# deploy/changed-by fills the names in.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refloat-changed-by
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - {apiGroups: [refloat.dev], apiVersions: ["*"], operations: [CREATE, UPDATE], resources: [recoveryschedules, recoveryplans]}
  variables:
    - name: by
      expression: "object.metadata.?annotations[?'refloat.dev/changed-by'].orValue('')"
    - name: was
      expression: "oldObject == null ? '' : oldObject.metadata.?annotations[?'refloat.dev/changed-by'].orValue('')"
    - name: plan
      expression: "request.resource.resource == 'recoveryplans'"
    - name: changed
      expression: "oldObject == null || (variables.plan ? object.spec.?teardown != oldObject.spec.?teardown : object.spec != oldObject.spec)"
    - name: guarded
      expression: "variables.plan && [object, oldObject].exists(o, o != null && (o.spec.?teardown.?policy.orValue('') == 'NeedsApproval' || o.spec.?teardown.?serviceAccounts.hasValue()))"
    - name: promoter
      expression: "object.metadata.?annotations[?'refloat.dev/promoted-by'].orValue('')"
    - name: lastPromoter
      expression: "oldObject == null ? '' : oldObject.metadata.?annotations[?'refloat.dev/promoted-by'].orValue('')"
    - name: promoted
      expression: "[object, oldObject].map(o, o != null && o.spec.?source.?promotedFrom.hasValue() ? o.spec.source.?ref.?commit.orValue('none') : '')"
    - name: promotes # a new plan without a commit promotes nothing
      expression: "variables.promoted[0] != variables.promoted[1] && variables.promoted[0] != 'none'"
  validations:
    - expression: "!variables.changed || variables.by == request.userInfo.username || variables.by == '' && !variables.guarded"
      messageExpression: "'the annotation refloat.dev/changed-by must be the user who makes this change: ' + request.userInfo.username + '. Set it in metadata.annotations, or install Refloat with changedBy: true'"
    - expression: "variables.changed || variables.by == variables.was || variables.by == request.userInfo.username"
      messageExpression: "'the annotation refloat.dev/changed-by must stay as it is, or be the user who makes this change: ' + request.userInfo.username"
    - expression: "!variables.promotes || variables.promoter == request.userInfo.username || variables.promoter == '' && !variables.guarded"
      messageExpression: "'the annotation refloat.dev/promoted-by must be the user who makes this change: ' + request.userInfo.username"
    - expression: "variables.promotes || variables.promoter == variables.lastPromoter || variables.promoter == request.userInfo.username"
      messageExpression: "'the annotation refloat.dev/promoted-by must stay as it is, or be the user who makes this change: ' + request.userInfo.username"
    # A restore moves the last author here. That user must not get out of both annotations.
    - expression: "variables.changed || variables.by == request.userInfo.username || object.metadata.?annotations[?'refloat.dev/earlier-authors'].orValue('') == oldObject.metadata.?annotations[?'refloat.dev/earlier-authors'].orValue('')"
      messageExpression: "'to change the annotation refloat.dev/earlier-authors, refloat.dev/changed-by must be the user who makes this change: ' + request.userInfo.username"
    # No schema refuses an annotation, and a user who sets this one expects the cluster to stay.
    - expression: "!object.metadata.?annotations[?'refloat.dev/snooze-until'].hasValue()"
      message: the annotation refloat.dev/snooze-until has no effect; remove it, and create a Hold or run refloat snooze
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refloat-changed-by
spec:
  policyName: refloat-changed-by
  validationActions: [Deny]
---
# A user who overrides a protection of a cluster needs the verb override, and gives a reason.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refloat-overrides
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - {apiGroups: [refloat.dev], apiVersions: ["*"], operations: [CREATE], resources: [recoveryruns]}
  matchConditions:
    - name: overrides
      expression: "object.spec.?overrides.orValue([]).size() > 0"
  validations:
    - expression: "object.spec.?requestedBy.orValue('') == request.userInfo.username"
      messageExpression: "'a run with spec.overrides needs spec.requestedBy: ' + request.userInfo.username"
    - expression: "object.spec.?reason.orValue('').trim() != ''"
      message: a run with spec.overrides needs spec.reason
    - expression: "!has(object.spec.schedule) && !has(object.spec.proposal)"
      message: only a user can set spec.overrides
    - expression: "authorizer.group('refloat.dev').resource('recoveryplans').namespace(request.namespace).name(object.spec.planRef.name).check('override').allowed()"
      messageExpression: "request.userInfo.username + ' cannot set spec.overrides: this needs the verb override on recoveryplans in namespace ' + request.namespace + '. Ask for a RoleBinding to the role refloat-administrator'"
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refloat-overrides
spec:
  policyName: refloat-overrides
  validationActions: [Deny]
---
# A hold without a plan stops runs of the whole namespace, or of all namespaces. So only users who can
# override holds can create, change or delete it. The same goes for the hold of another user. The
# deletion of the namespace deletes every hold.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refloat-holds
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - {apiGroups: [refloat.dev], apiVersions: ["*"], operations: [CREATE, UPDATE, DELETE], resources: [holds]}
  matchConditions:
    - name: changed
      # A new owner is a change, because the garbage collector deletes a hold whose owner is gone.
      expression: >-
        object == null || oldObject == null || object.spec != oldObject.spec ||
        object.?metadata.?annotations[?'refloat.dev/changed-by'].orValue('') != oldObject.?metadata.?annotations[?'refloat.dev/changed-by'].orValue('') ||
        object.?metadata.?ownerReferences.orValue([]) != oldObject.?metadata.?ownerReferences.orValue([])
  variables:
    - name: overrides
      expression: "has(namespaceObject.metadata.deletionTimestamp) || authorizer.group('refloat.dev').resource('recoveryplans').namespace(request.namespace).check('override').allowed()"
    - name: developer
      expression: "oldObject == null && !authorizer.group('refloat.dev').resource('holds').namespace(request.namespace).check('update').allowed()"
    # A developer's hold ends within a week, stops no automatic runs and names no cluster, which could be another plan's.
    - name: snooze
      expression: >-
        has(object.spec.planRef) && ['-snooze-', '-wake-', '-sleep-'].exists(kind, object.metadata.?generateName.orValue('') == object.spec.planRef.name + kind) &&
        !has(object.metadata.labels) && !has(object.metadata.ownerReferences) && !has(object.metadata.finalizers) &&
        dyn(object.spec).all(field, field in ['planRef', 'reason', 'runs', 'until']) && object.spec.?runs.orValue('All') == 'All' &&
        has(object.spec.until) && timestamp(object.spec.until) - timestamp(object.metadata.creationTimestamp) <= duration('168h')
  validations:
    - expression: "!variables.developer || variables.snooze"
      messageExpression: "request.userInfo.username + ' can only create the holds of refloat snooze, wake and sleep, for up to 7 days. For others, ask for a RoleBinding to the role refloat-operator in namespace ' + request.namespace"
      reason: Forbidden
    - expression: "!variables.developer || !has(object.spec.planRef) || authorizer.group('refloat.dev').resource('recoveryplans').namespace(request.namespace).name(object.spec.planRef.name).check('wake').allowed()"
      messageExpression: "request.userInfo.username + ' cannot wake, sleep or snooze plan ' + object.spec.planRef.name + '. Ask for a RoleBinding to a Role with the verb wake on this plan in namespace ' + request.namespace"
      reason: Forbidden
    - expression: "[object, oldObject].all(o, o == null || has(o.spec.planRef)) || variables.overrides"
      messageExpression: "request.userInfo.username + ' cannot create, change or delete a hold without spec.planRef: this needs the verb override on recoveryplans in namespace ' + request.namespace + '. Ask for a RoleBinding to the role refloat-administrator'"
      reason: Forbidden
    # Otherwise, a user who may not override a hold could remove it.
    - expression: "oldObject == null || oldObject.metadata.?annotations[?'refloat.dev/changed-by'].orValue('') == request.userInfo.username || variables.overrides"
      messageExpression: "request.userInfo.username + ' cannot change or delete the hold of another user: this needs the verb override on recoveryplans in namespace ' + request.namespace + '. Ask for a RoleBinding to the role refloat-administrator'"
      reason: Forbidden
    - expression: "object == null || object.metadata.?annotations[?'refloat.dev/changed-by'].orValue('') == request.userInfo.username || variables.overrides"
      messageExpression: "'the annotation refloat.dev/changed-by must be the user who creates the hold: ' + request.userInfo.username"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refloat-holds
spec:
  policyName: refloat-holds
  validationActions: [Deny]
---
# Likely mistakes are accepted with a warning.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refloat-one-way-schedule
spec:
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
      - {apiGroups: [refloat.dev], apiVersions: ["*"], operations: [CREATE, UPDATE], resources: [recoveryschedules]}
  validations:
    - expression: "!has(object.spec.teardown) || has(object.spec.rebuild)"
      message: the schedule deletes clusters and never rebuilds them. Is spec.rebuild missing?
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refloat-one-way-schedule
spec:
  policyName: refloat-one-way-schedule
  validationActions: [Warn]
---
# A run is a one-time request. A tool that syncs objects from Git would repeat it.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refloat-run-from-git
spec:
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
      - {apiGroups: [refloat.dev], apiVersions: ["*"], operations: [CREATE], resources: [recoveryruns]}
  validations:
    - expression: >-
        !(has(object.metadata.labels) && ['kustomize.toolkit.fluxcd.io/name', 'helm.toolkit.fluxcd.io/name', 'argocd.argoproj.io/instance', 'app.kubernetes.io/instance'].exists(l, l in object.metadata.labels) ||
        has(object.metadata.annotations) && 'argocd.argoproj.io/tracking-id' in object.metadata.annotations)
      message: Flux, Argo CD or Helm manages this RecoveryRun. A run is carried out once, and Refloat refuses it if the tool recreates it. For regular runs, use a RecoverySchedule
    - expression: "!has(object.metadata.labels) || !('refloat.dev/past' in object.metadata.labels)"
      message: the label refloat.dev/past marks finished runs. Refloat ignores new runs with this label; remove it
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refloat-run-from-git
spec:
  policyName: refloat-run-from-git
  validationActions: [Warn]
---
# Hubs and the groups in spec.access get credentials for the cluster, up to cluster-admin. So only users
# who have those already can add them.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refloat-hubs
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - {apiGroups: [refloat.dev], apiVersions: ["*"], operations: [CREATE, UPDATE], resources: [recoveryplans]}
  variables:
    - name: another
      expression: "oldObject == null || object.spec.cluster.name != oldObject.spec.cluster.name"
    - name: allowed
      expression: "authorizer.group('').resource('secrets').namespace(request.namespace).name(object.spec.cluster.name + '-kubeconfig').check('get').allowed()"
  validations:
    - expression: "object.spec.?access.orValue([]).all(a, !variables.another && a in oldObject.spec.?access.orValue([])) || variables.allowed"
      messageExpression: "request.userInfo.username + ' cannot add or change an entry in spec.access: this needs the right to read Secret ' + object.spec.cluster.name + '-kubeconfig'"
      reason: Forbidden
    - expression: "object.spec.?hubs.orValue([]).all(h, !variables.another && h in oldObject.spec.?hubs.orValue([])) || variables.allowed"
      messageExpression: "request.userInfo.username + ' cannot add or change a hub in spec.hubs: a hub gets access to the cluster, so this needs the right to read Secret ' + object.spec.cluster.name + '-kubeconfig'"
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refloat-hubs
spec:
  policyName: refloat-hubs
  validationActions: [Deny]
---
# The controller gives rights to the user and the groups in a request, and answers with its own
# rights. So the API server checks both names, and who may ask for a change.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refloat-requests
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - {apiGroups: [refloat.dev], apiVersions: ["*"], operations: [CREATE], resources: [planrequests]}
  validations:
    - expression: "!has(object.metadata.finalizers) && !has(object.metadata.ownerReferences) && !has(object.metadata.annotations) && !has(object.metadata.labels)"
      message: a request is small and is deleted after its answer, so it cannot have finalizers, owners, annotations or labels
    - expression: "object.spec.user == request.userInfo.username"
      messageExpression: "'spec.user must be the user who creates the request, ' + request.userInfo.username"
    - expression: "!has(object.spec.groups) || object.spec.groups.all(g, g in request.userInfo.groups)"
      message: spec.groups can only have groups of the user who creates the request
    - expression: "!(object.spec.type in ['Register', 'Snapshot']) || authorizer.group('refloat.dev').resource('recoveryruns').namespace(request.namespace).check('update').allowed()"
      message: this needs the role refloat-operator, or another one that may update runs. Ask for a RoleBinding in this namespace
      reason: Forbidden
    - expression: "object.spec.type != 'SnapshotWithSecrets' || authorizer.group('').resource('secrets').namespace(request.namespace).check('get').allowed()"
      message: this needs the right to read the Secrets of the namespace
      reason: Forbidden
    - expression: "!(object.spec.type in ['Release', 'PreviewPromotion']) || authorizer.group('refloat.dev').resource('recoveryplans').namespace(request.namespace).name(object.spec.planRef.name).check('override').allowed()"
      message: this needs the role refloat-administrator, or another one with the verb override on the plan. Ask for a RoleBinding in this namespace
      reason: Forbidden
    - expression: "!(object.spec.type in ['MarkCompromised', 'Release']) || authorizer.group('refloat.dev').resource('recoveryplans').namespace(request.namespace).name(object.spec.planRef.name).check('patch').allowed()"
      message: this needs the role refloat-administrator, or another one that may patch the plan. Ask for a RoleBinding in this namespace
      reason: Forbidden
    - expression: "object.spec.type != 'Restore' || authorizer.group('refloat.dev').resource('recoveryplans').namespace(request.namespace).check('create').allowed()"
      message: this needs the role refloat-administrator, or another one that may create plans. Ask for a RoleBinding in this namespace
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refloat-requests
spec:
  policyName: refloat-requests
  validationActions: [Deny]
