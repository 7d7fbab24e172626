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
