apiVersion: flowcontrol.apiserver.k8s.io/v1beta3
kind: FlowSchema
metadata: {name: mine}
spec: {priorityLevelConfiguration: {name: global-default}}
