name: Reflector
source: github.com/emberstack/kubernetes-reflector
kinds:
  - match: [Secret, ConfigMap]
    creates:
      - kind: "{kind}"
        when: >-
          annotations[?'reflector.v1.k8s.emberstack.com/reflection-allowed'].orValue('') in ['true', 'True', 'TRUE'] &&
          annotations[?'reflector.v1.k8s.emberstack.com/reflection-auto-enabled'].orValue('') in ['true', 'True', 'TRUE']
        names: ["{metadata.name}"]
        namespaces:
          - "{metadata.annotations.reflector.v1.k8s.emberstack.com/reflection-auto-namespaces}"
          - "{metadata.annotations.reflector.v1.k8s.emberstack.com/reflection-allowed-namespaces}"
          - "*"
  - match: [Certificate.cert-manager.io, SealedSecret.bitnami.com, ExternalSecret.external-secrets.io]
    creates:
      - kind: Secret
        when: >-
          [spec.?secretTemplate.annotations, spec.?template.metadata.annotations, spec.?target.template.metadata.annotations].exists(a,
          a[?'reflector.v1.k8s.emberstack.com/reflection-auto-enabled'].orValue('') in ['true', 'True', 'TRUE'])
        names: ["{spec.secretName}", "{spec.target.name}", "{metadata.name}"]
        namespaces:
          - "{spec.secretTemplate.annotations.reflector.v1.k8s.emberstack.com/reflection-auto-namespaces}"
          - "{spec.template.metadata.annotations.reflector.v1.k8s.emberstack.com/reflection-auto-namespaces}"
          - "{spec.target.template.metadata.annotations.reflector.v1.k8s.emberstack.com/reflection-auto-namespaces}"
          - "{spec.secretTemplate.annotations.reflector.v1.k8s.emberstack.com/reflection-allowed-namespaces}"
          - "{spec.template.metadata.annotations.reflector.v1.k8s.emberstack.com/reflection-allowed-namespaces}"
          - "{spec.target.template.metadata.annotations.reflector.v1.k8s.emberstack.com/reflection-allowed-namespaces}"
          - "*"
---
object:
  apiVersion: v1
  kind: Secret
  metadata:
    annotations:
      reflector.v1.k8s.emberstack.com/reflection-allowed: "true"
want:
  creates: ""
---
object:
  apiVersion: v1
  kind: Secret
  metadata:
    annotations:
      reflector.v1.k8s.emberstack.com/reflection-allowed: "false"
      reflector.v1.k8s.emberstack.com/reflection-auto-enabled: "true"
want:
  creates: ""
---
object:
  apiVersion: v1
  kind: Secret
  metadata:
    annotations:
      reflector.v1.k8s.emberstack.com/reflection-allowed: "true"
      reflector.v1.k8s.emberstack.com/reflection-auto-enabled: "true"
want:
  creates: Secret example
---
object:
  apiVersion: v1
  kind: Secret
  metadata:
    annotations:
      reflector.v1.k8s.emberstack.com/reflection-allowed: "true"
      reflector.v1.k8s.emberstack.com/reflection-auto-enabled: "true"
      reflector.v1.k8s.emberstack.com/reflection-allowed-namespaces: web
want:
  creates: Secret web/example
