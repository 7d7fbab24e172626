# Unit tests of the alerts: promtool test rules
rule_files: [refloat.rules.yaml]
evaluation_interval: 1m
tests:
  - name: one shard restarts, and another one stays down
    interval: 1m
    input_series:
      - {series: 'refloat_shard_up{shard="0"}', values: "1x5 0 1x10"}
      - {series: 'refloat_shard_up{shard="1"}', values: "1x5 0x11"}
    alert_rule_test:
      - {eval_time: 7m, alertname: RefloatShardDown, exp_alerts: []}
      - eval_time: 10m
        alertname: RefloatShardDown
        exp_alerts:
          - exp_labels: {severity: critical, shard: "1"}
            exp_annotations:
              summary: Shard 1 of Refloat has no controller
              description: Its plans are not checked, and its runs wait. Check the pods of Refloat.
  - name: a plan is blocked for longer than a quarter of an hour, another one for less, a third is unknown
    interval: 1m
    input_series:
      - {series: 'refloat_plan_recoverable{namespace="fleet",plan="dev"}', values: "1x10 0x60"}
      - {series: 'refloat_plan_recoverable{namespace="fleet",plan="test"}', values: "1x10 0x10 1x50"}
      - {series: 'refloat_plan_recoverable{namespace="fleet",plan="new"}', values: "_x60"}
    alert_rule_test:
      - {eval_time: 24m, alertname: RefloatPlanNotRecoverable, exp_alerts: []}
      - eval_time: 27m
        alertname: RefloatPlanNotRecoverable
        exp_alerts:
          - exp_labels: {severity: critical, namespace: fleet, plan: dev}
            exp_annotations:
              summary: The cluster of plan fleet/dev cannot be rebuilt
              description: "A rebuild would fail. Details: refloat check dev -n fleet. After the fix, check again with refloat check dev -n fleet --now."
  - name: dates 30 days and 10 minutes, 7 days and 10 minutes, and 0 days away
    interval: 1m
    input_series:
      - {series: 'refloat_plan_expiry_timestamp_seconds{namespace="fleet",plan="dev",subject="a key",blocks="true"}', values: "2592600x20"}
      - {series: 'refloat_plan_expiry_timestamp_seconds{namespace="fleet",plan="dev",subject="a CA",blocks="true"}', values: "605400x20"}
      - {series: 'refloat_plan_expiry_timestamp_seconds{namespace="fleet",plan="dev",subject="a token",blocks="false"}', values: "0x20"}
    alert_rule_test:
      - eval_time: 9m
        alertname: RefloatExpiresIn30Days
        exp_alerts:
          - exp_labels: {severity: warning, namespace: fleet, plan: dev, subject: a CA, blocks: "true"}
            exp_annotations:
              summary: "Plan fleet/dev: a CA expires within 30 days"
              description: "Renew or replace it. Dates: refloat check dev -n fleet."
      - eval_time: 11m
        alertname: RefloatExpiresIn30Days
        exp_alerts:
          - exp_labels: {severity: warning, namespace: fleet, plan: dev, subject: a key, blocks: "true"}
            exp_annotations:
              summary: "Plan fleet/dev: a key expires within 30 days"
              description: "Renew or replace it. Dates: refloat check dev -n fleet."
      - eval_time: 11m
        alertname: RefloatExpiresIn7Days
        exp_alerts:
          - exp_labels: {severity: critical, namespace: fleet, plan: dev, subject: a CA, blocks: "true"}
            exp_annotations:
              summary: "Plan fleet/dev: a CA expires within 7 days or has expired"
              description: "Renew or replace it. Dates: refloat check dev -n fleet."
          - exp_labels: {severity: warning, namespace: fleet, plan: dev, subject: a token, blocks: "false"}
            exp_annotations:
              summary: "Plan fleet/dev: a token expires within 7 days or has expired"
              description: "Renew or replace it. Dates: refloat check dev -n fleet."
  - name: up although it should be down, for more than an hour
    interval: 1m
    input_series:
      - {series: 'refloat_schedule_plan_wanted_up{namespace="fleet",schedule="night",plan="dev"}', values: "0x120"}
      - {series: 'refloat_schedule_plan_up{namespace="fleet",schedule="night",plan="dev"}', values: "1x120"}
      - {series: 'refloat_schedule_plan_postponed{namespace="fleet",schedule="night",plan="dev"}', values: "0x120"}
    alert_rule_test:
      - {eval_time: 59m, alertname: RefloatShouldBeAsleepButIsUp, exp_alerts: []}
      - eval_time: 61m
        alertname: RefloatShouldBeAsleepButIsUp
        exp_alerts:
          - exp_labels: {severity: warning, namespace: fleet, schedule: night, plan: dev}
            exp_annotations:
              summary: The cluster of plan fleet/dev should be down and is up
              description: "Schedule night wants it down. It is neither held nor in use, and no teardown is queued. Find the last teardown with refloat get runs -n fleet, then run refloat why on it."
      - {eval_time: 61m, alertname: RefloatShouldBeUpButIsNot, exp_alerts: []}
  - name: up because of a hold
    interval: 1m
    input_series:
      - {series: 'refloat_schedule_plan_wanted_up{namespace="fleet",schedule="night",plan="dev"}', values: "0x120"}
      - {series: 'refloat_schedule_plan_up{namespace="fleet",schedule="night",plan="dev"}', values: "1x120"}
      - {series: 'refloat_schedule_plan_postponed{namespace="fleet",schedule="night",plan="dev"}', values: "1x120"}
    alert_rule_test:
      - {eval_time: 100m, alertname: RefloatShouldBeAsleepButIsUp, exp_alerts: []}
  - name: down although it should be up, of one plan of two
    interval: 1m
    input_series:
      - {series: 'refloat_schedule_plan_wanted_up{namespace="fleet",schedule="night",plan="dev"}', values: "1x60"}
      - {series: 'refloat_schedule_plan_up{namespace="fleet",schedule="night",plan="dev"}', values: "0x60"}
      - {series: 'refloat_schedule_plan_postponed{namespace="fleet",schedule="night",plan="dev"}', values: "0x60"}
      - {series: 'refloat_schedule_plan_wanted_up{namespace="fleet",schedule="night",plan="test"}', values: "1x60"}
      - {series: 'refloat_schedule_plan_up{namespace="fleet",schedule="night",plan="test"}', values: "0x20 1x40"}
      - {series: 'refloat_schedule_plan_postponed{namespace="fleet",schedule="night",plan="test"}', values: "0x60"}
    alert_rule_test:
      - {eval_time: 29m, alertname: RefloatShouldBeUpButIsNot, exp_alerts: []}
      - eval_time: 31m
        alertname: RefloatShouldBeUpButIsNot
        exp_alerts:
          - exp_labels: {severity: critical, namespace: fleet, schedule: night, plan: dev}
            exp_annotations:
              summary: The cluster of plan fleet/dev should be up and is not
              description: Schedule night wants it up. See why its last rebuild failed with refloat why, and start it with refloat wake dev -n fleet.
  - name: due at ten minutes and not dealt with
    interval: 1m
    input_series:
      - {series: 'refloat_schedule_next_timestamp_seconds{namespace="fleet",schedule="night",operation="Teardown"}', values: "600x60"}
      - {series: 'refloat_schedule_next_timestamp_seconds{namespace="fleet",schedule="other",operation="Teardown"}', values: "600x10 86400x60"}
    alert_rule_test:
      - {eval_time: 14m, alertname: RefloatScheduleDidNotFire, exp_alerts: []}
      - eval_time: 17m
        alertname: RefloatScheduleDidNotFire
        exp_alerts:
          - exp_labels: {severity: critical, namespace: fleet, schedule: night, operation: Teardown}
            exp_annotations:
              summary: Schedule fleet/night was due and did nothing
              description: Its Teardown was due more than five minutes ago and has not started. Check the log of the controller and the conditions of the schedule.
  - name: missed, for an hour
    interval: 1m
    input_series:
      - {series: 'refloat_schedule_times_total{namespace="fleet",schedule="night",operation="Teardown",outcome="Missed"}', values: "0x10 1x120"}
      - {series: 'refloat_schedule_times_total{namespace="fleet",schedule="night",operation="Teardown",outcome="Requested"}', values: "0x10 5x120"}
    alert_rule_test:
      - {eval_time: 9m, alertname: RefloatTimeMissed, exp_alerts: []}
      - eval_time: 15m
        alertname: RefloatTimeMissed
        exp_alerts:
          - exp_labels: {severity: warning, namespace: fleet, schedule: night, operation: Teardown}
            exp_annotations:
              summary: Schedule fleet/night missed a Teardown
              description: "It did not start in time (spec.startingDeadline). The controller may have been down, or the concurrency may be too low. To do it now, run refloat wake or refloat teardown."
      - {eval_time: 80m, alertname: RefloatTimeMissed, exp_alerts: []}
  - name: one cluster of two has an outage for ten minutes
    interval: 1m
    input_series:
      - {series: 'refloat_failover_outage{namespace="fleet",policy="prod"}', values: "0x4 1x9 0x10"}
      - {series: 'refloat_failover_outage{namespace="fleet",policy="test"}', values: "0x30"}
    alert_rule_test:
      - {eval_time: 4m, alertname: RefloatOutage, exp_alerts: []}
      - eval_time: 5m
        alertname: RefloatOutage
        exp_alerts:
          - exp_labels: {severity: critical, namespace: fleet, policy: prod}
            exp_annotations:
              summary: Outage of the cluster of policy fleet/prod
              description: Its signals fail. See them, and whether the policy created a run, with refloat why policy/prod -n fleet.
      - {eval_time: 15m, alertname: RefloatOutage, exp_alerts: []}
  - name: a proposal waits until it is approved, and a manual run waits all the time
    interval: 1m
    input_series:
      - {series: 'refloat_run_awaiting_approval{namespace="fleet",plan="prod",run="prod-1",policy="watch"}', values: "1x9 stale"}
      - {series: 'refloat_run_awaiting_approval{namespace="fleet",plan="dev",run="dev-1"}', values: "1x30"}
    alert_rule_test:
      - {eval_time: 0m, alertname: RefloatProposalWaiting, exp_alerts: []}
      - eval_time: 1m
        alertname: RefloatProposalWaiting
        exp_alerts:
          - exp_labels: {severity: critical, namespace: fleet, plan: prod, run: prod-1, policy: watch}
            exp_annotations:
              summary: The recovery of plan fleet/prod waits for approval
              description: Policy watch proposed a run for an outage. See what to approve with refloat why prod-1 -n fleet.
      - {eval_time: 10m, alertname: RefloatProposalWaiting, exp_alerts: []}
  - name: one notifier keeps failing, and another one recovers
    interval: 1m
    input_series:
      - {series: 'refloat_notifier_ready{namespace="fleet",notifier="team"}', values: "0x30"}
      - {series: 'refloat_notifier_ready{namespace="fleet",notifier="pager"}', values: "0x5 1x25"}
    alert_rule_test:
      - {eval_time: 14m, alertname: RefloatNotifierFailing, exp_alerts: []}
      - eval_time: 16m
        alertname: RefloatNotifierFailing
        exp_alerts:
          - exp_labels: {severity: warning, namespace: fleet, notifier: team}
            exp_annotations:
              summary: Notifier fleet/team cannot send
              description: Its receiver gets no notifications. See why with kubectl get notifiers team -n fleet.
  - name: the leader disappears, and only a standby is left
    interval: 1m
    input_series:
      - {series: 'leader_election_master_status{name="controller.refloat.dev",pod="a"}', values: "1x10 stale"}
      - {series: 'leader_election_master_status{name="controller.refloat.dev",pod="b"}', values: "0x30"}
    alert_rule_test:
      - {eval_time: 12m, alertname: RefloatSilent, exp_alerts: []}
      - eval_time: 15m
        alertname: RefloatSilent
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: No controller of Refloat is working
              description: >-
                Outages are not reported, and schedules do not run. Check the pods of Refloat, their connection to the API server,
                and that Prometheus can scrape them.
