# The cluster is down at night and on weekends, and ready by eight on workdays. A teardown that would lose
# data, such as volumes, fails unless the plan allows it: see docs/guides/loss.md.
apiVersion: refloat.dev/v1beta1
kind: RecoverySchedule
metadata: {name: dev-nights, namespace: fleet}
spec:
  planRef: {name: dev}
  timeZone: Europe/Rome
  teardown: {cron: "0 20 * * 1-5"}
  rebuild: {readyBy: "0 8 * * 1-5"}
