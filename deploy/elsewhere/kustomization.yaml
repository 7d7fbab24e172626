# Apply this to another management cluster on which plans create their clusters. It adds an
# account for Refloat with rights only in the namespace below, which must have the same name as
# the namespace of the plans. See docs/guides/failover.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: fleet
resources:
  - account.yaml
  - rights.yaml
