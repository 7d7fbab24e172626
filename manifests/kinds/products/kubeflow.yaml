name: Kubeflow
source: github.com/kubeflow
kinds:
  - match: [PyTorchJob.kubeflow.org]
    podTemplates: [spec.pytorchReplicaSpecs.*.template]
  - match: [TFJob.kubeflow.org]
    podTemplates: [spec.tfReplicaSpecs.*.template]
  - match: [MPIJob.kubeflow.org]
    podTemplates: [spec.mpiReplicaSpecs.*.template]
  - match: [SparkApplication.sparkoperator.k8s.io]
    podTemplates: [spec.driver.template, spec.executor.template]
---
object:
  apiVersion: kubeflow.org/v1
  kind: TFJob
  spec: {tfReplicaSpecs: {Worker: {template: {spec: {containers: [{name: main, image: "app:1"}]}}}}}
want:
  images: app:1
