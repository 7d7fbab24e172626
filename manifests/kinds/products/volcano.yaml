name: Volcano
source: github.com/volcano-sh/volcano
kinds:
  - match: [Job.batch.volcano.sh]
    podTemplates: [spec.tasks.*.template]
---
object:
  apiVersion: batch.volcano.sh/v1alpha1
  kind: Job
  spec: {tasks: [{template: {spec: {containers: [{name: main, image: "app:1"}]}}}]}
want:
  images: app:1
