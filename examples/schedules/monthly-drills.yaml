# Drills every plan of production on the first of each month, two at a time.
apiVersion: refloat.dev/v1beta1
kind: RecoverySchedule
metadata: {name: monthly-drills, namespace: default}
spec:
  planSelector: {matchLabels: {tier: prod}}
  timeZone: Europe/Rome
  drill: {cron: "0 3 1 * *"}
  concurrency: 2
