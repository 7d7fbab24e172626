# Refloat for only the namespace fleet. For another one, change the name in bindings.yaml and in the
# argument below. Create the namespace first. It is not listed here, because kubectl delete -k would
# delete it with all its clusters.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../../api/v1beta1/crds
  - ../../api/v1beta1/admission
  - ../access
  - bindings.yaml
  - ../controller
patches:
  - target: {kind: Deployment, name: refloat-controller}
    patch: |
      - {op: add, path: /spec/template/spec/containers/0/args/-, value: --namespace=fleet}
