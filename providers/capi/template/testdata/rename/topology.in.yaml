apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: dev}
spec:
  topology:
    classRef: {name: shared-class}
    version: v1.36.0
    controlPlane: {replicas: 3}
    variables:
      - {name: region, value: eu-1}
    workers:
      machineDeployments:
        - {class: default, name: md-0, replicas: 2}
---
apiVersion: addons.cluster.x-k8s.io/v1beta2
kind: ClusterResourceSet
metadata: {name: cni}
spec:
  clusterSelector: {matchLabels: {cluster.x-k8s.io/cluster-name: dev}}
  resources:
    - {kind: ConfigMap, name: cni-manifest}
    - {kind: Secret, name: not-in-this-set}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: cni-manifest}
data: {name: cni-manifest}
