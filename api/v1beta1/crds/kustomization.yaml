apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - refloat.dev_clusterrecords.yaml
  - refloat.dev_failoverpolicies.yaml
  - refloat.dev_holds.yaml
  - refloat.dev_notifiers.yaml
  - refloat.dev_planrequests.yaml
  - refloat.dev_recoveryplans.yaml
  - refloat.dev_recoveryruns.yaml
  - refloat.dev_recoveryschedules.yaml
  - refloat.dev_runapprovals.yaml
  - refloat.dev_teardownbudgets.yaml
