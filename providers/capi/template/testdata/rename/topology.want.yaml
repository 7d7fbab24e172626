apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: dev-drill-1a2b3c}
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
metadata: {name: cni-19a102db}
spec:
  clusterSelector: {matchLabels: {cluster.x-k8s.io/cluster-name: dev-drill-1a2b3c, refloat.dev/cluster: dev-drill-1a2b3c}}
  resources:
    - {kind: ConfigMap, name: cni-manifest-19a102db}
    - {kind: Secret, name: not-in-this-set}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: cni-manifest-19a102db}
data: {name: cni-manifest}
