name: Kubernetes
source: github.com/kubernetes/kubernetes
addOnLabels: [addonmanager.kubernetes.io/mode]
kinds:
  - match: [HorizontalPodAutoscaler.autoscaling]
    scaleTarget: spec.scaleTargetRef
  # DaemonSets usually mount directories of the node's own system.
  - match: [Deployment.apps, StatefulSet.apps]
    dataOnNodes: true
  - match: [VerticalPodAutoscaler.autoscaling.k8s.io]
    noPods: true
  # Other products copy them to more namespaces.
  - match: [Secret, ConfigMap]
    copiesContent: true
