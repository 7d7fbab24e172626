# Prometheus alerts for plans, schedules, failover policies and notifiers. Each description says what to do.
# Tests are in refloat.test.yaml: make test-real SUITE=monitoring
groups:
  - name: refloat
    rules:
      # Only the leader watches clusters and sends notifications. Without it, no other alert here can fire.
      - alert: RefloatSilent
        expr: absent(leader_election_master_status{name="controller.refloat.dev"} == 1)
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: No controller of Refloat is working
          description: >-
            Outages are not reported, and schedules do not run. Check the pods of Refloat, their connection to the API server,
            and that Prometheus can scrape them.
      - alert: RefloatShardDown
        expr: max by (shard) (refloat_shard_up) == 0
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: Shard {{ $labels.shard }} of Refloat has no controller
          description: Its plans are not checked, and its runs wait. Check the pods of Refloat.
  - name: refloat-plans
    rules:
      - alert: RefloatPlanNotRecoverable
        expr: refloat_plan_recoverable == 0
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: The cluster of plan {{ $labels.namespace }}/{{ $labels.plan }} cannot be rebuilt
          description: >-
            A rebuild would fail. Details: refloat check {{ $labels.plan }} -n {{ $labels.namespace }}. After the fix, check again with
            refloat check {{ $labels.plan }} -n {{ $labels.namespace }} --now.
      - alert: RefloatExpiresIn30Days
        expr: 7 * 86400 <= refloat_plan_expiry_timestamp_seconds - time() < 30 * 86400
        labels: {severity: warning}
        annotations:
          summary: "Plan {{ $labels.namespace }}/{{ $labels.plan }}: {{ $labels.subject }} expires within 30 days"
          description: >-
            Renew or replace it. Dates: refloat check {{ $labels.plan }} -n {{ $labels.namespace }}.
      - alert: RefloatExpiresIn7Days
        expr: refloat_plan_expiry_timestamp_seconds - time() < 7 * 86400
        labels: {severity: '{{ if eq $labels.blocks "true" }}critical{{ else }}warning{{ end }}'}
        annotations:
          summary: "Plan {{ $labels.namespace }}/{{ $labels.plan }}: {{ $labels.subject }} expires within 7 days or has expired"
          description: >-
            Renew or replace it. Dates: refloat check {{ $labels.plan }} -n {{ $labels.namespace }}.
  - name: refloat-schedules
    rules:
      - alert: RefloatShouldBeAsleepButIsUp
        expr: |
          refloat_schedule_plan_wanted_up == 0
            and on (namespace, schedule, plan) refloat_schedule_plan_up == 1
            and on (namespace, schedule, plan) refloat_schedule_plan_postponed == 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: The cluster of plan {{ $labels.namespace }}/{{ $labels.plan }} should be down and is up
          description: >-
            Schedule {{ $labels.schedule }} wants it down. It is neither held nor in use, and no teardown is queued. Find the last teardown with
            refloat get runs -n {{ $labels.namespace }}, then run refloat why on it.
      - alert: RefloatShouldBeUpButIsNot
        expr: |
          refloat_schedule_plan_wanted_up == 1
            and on (namespace, schedule, plan) refloat_schedule_plan_up == 0
            and on (namespace, schedule, plan) refloat_schedule_plan_postponed == 0
        for: 30m
        labels: {severity: critical}
        annotations:
          summary: The cluster of plan {{ $labels.namespace }}/{{ $labels.plan }} should be up and is not
          description: >-
            Schedule {{ $labels.schedule }} wants it up. See why its last rebuild failed with refloat why, and start it with
            refloat wake {{ $labels.plan }} -n {{ $labels.namespace }}.
      - alert: RefloatScheduleDidNotFire
        expr: time() - refloat_schedule_next_timestamp_seconds > 300
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Schedule {{ $labels.namespace }}/{{ $labels.schedule }} was due and did nothing
          description: >-
            Its {{ $labels.operation }} was due more than five minutes ago and has not started. Check the log of
            the controller and the conditions of the schedule.
      - alert: RefloatTimeMissed
        expr: sum by (namespace, schedule, operation) (increase(refloat_schedule_times_total{outcome="Missed"}[1h])) > 0
        labels: {severity: warning}
        annotations:
          summary: Schedule {{ $labels.namespace }}/{{ $labels.schedule }} missed a {{ $labels.operation }}
          description: >-
            It did not start in time (spec.startingDeadline). The controller may have been down, or the concurrency may be
            too low. To do it now, run refloat wake or refloat teardown.
  - name: refloat-failover
    rules:
      # No "for": the policy has already waited for spec.unhealthy.for.
      - alert: RefloatOutage
        expr: refloat_failover_outage == 1
        labels: {severity: critical}
        annotations:
          summary: Outage of the cluster of policy {{ $labels.namespace }}/{{ $labels.policy }}
          description: >-
            Its signals fail. See them, and whether the policy created a run, with
            refloat why policy/{{ $labels.policy }} -n {{ $labels.namespace }}.
      - alert: RefloatProposalWaiting
        expr: refloat_run_awaiting_approval{policy!=""} == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The recovery of plan {{ $labels.namespace }}/{{ $labels.plan }} waits for approval
          description: >-
            Policy {{ $labels.policy }} proposed a run for an outage. See what to approve with
            refloat why {{ $labels.run }} -n {{ $labels.namespace }}.
  - name: refloat-notifiers
    rules:
      - alert: RefloatNotifierFailing
        expr: refloat_notifier_ready == 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: Notifier {{ $labels.namespace }}/{{ $labels.notifier }} cannot send
          description: >-
            Its receiver gets no notifications. See why with kubectl get notifiers {{ $labels.notifier }} -n {{ $labels.namespace }}.
