apiVersion: v1
kind: Namespace
metadata: {name: operators}
---
apiVersion: v1
kind: Namespace
metadata: {name: sites, labels: {trust: "true"}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: operators}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: Group, name: "system:serviceaccounts:operators"}]
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: disks}
provisioner: ebs.csi.aws.com
---
# The sandbox provisions a hostPath for every class. This makes it a disk of the cloud, which a drain must release.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata: {name: disks}
spec:
  matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [persistentvolumes]}]}
  matchConditions: [{name: provisioned, expression: "has(object.spec.hostPath)"}]
  reinvocationPolicy: Never
  mutations:
    - patchType: JSONPatch
      jsonPatch:
        expression: >-
          [JSONPatch{op: "remove", path: "/spec/hostPath"},
           JSONPatch{op: "add", path: "/spec/csi", value: {"driver": "ebs.csi.aws.com", "volumeHandle": string(object.metadata.name)}}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata: {name: disks}
spec: {policyName: disks}
