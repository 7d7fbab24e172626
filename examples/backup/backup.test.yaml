# Tests of backup.rules.yaml: make test-real SUITE=monitoring
rule_files: [backup.rules.yaml]
tests:
  - interval: 5m
    input_series:
      # One restart at 10 minutes, and a crash loop from 65 minutes on.
      - series: kube_pod_container_status_restarts_total{namespace="refloat-backup", container="backup"}
        values: 0 0 1x10 2+1x5
      - series: kube_deployment_status_replicas_available{namespace="refloat-backup", deployment="refloat-backup"}
        values: 1x12 0x5
    promql_expr_test:
      - {expr: ALERTS, eval_time: 30m, exp_samples: []}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 85m
        exp_samples:
          - {labels: '{alertname="RefloatBackupFails"}', value: 1}
          - {labels: '{alertname="RefloatBackupNotRunning"}', value: 1}
