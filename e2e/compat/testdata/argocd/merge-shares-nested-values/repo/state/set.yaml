apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: s, namespace: argocd}
spec:
  goTemplate: true
  generators:
  - merge:
      mergeKeys: [env]
      generators:
      - matrix:
          generators:
          - list: {elements: [{debug: true, image: {tag: stable}}]}
          - list: {elements: [{env: dev}, {env: prod}]}
      - list: {elements: [{env: dev, debug: false, image: {tag: nightly}}]}
  template:
    metadata: {name: '{{ .env }}', annotations: {all: '{{ toJson . }}'}}
    spec: {project: default, destination: {name: far}}
