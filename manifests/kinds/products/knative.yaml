name: Knative
source: github.com/knative/serving
kinds:
  - match: [Service.serving.knative.dev, Configuration.serving.knative.dev]
    podTemplates: [spec.template]
---
object:
  apiVersion: serving.knative.dev/v1
  kind: Service
  spec: {template: {spec: {containers: [{image: "app:1"}]}}}
want:
  images: app:1
