# A small fleet for the sandbox. See README.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - plan.yaml
  - failover.yaml
  - schedules/office-hours.yaml
  - schedules/monthly-drills.yaml
  - notifier.yaml
