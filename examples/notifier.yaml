# Reports outages, proposals and failed runs of production to a chat.
apiVersion: refloat.dev/v1beta1
kind: Notifier
metadata: {name: on-call, namespace: default}
spec:
  type: Slack
  secretRef: {name: on-call-chat}
  planSelector: {matchLabels: {tier: prod}}
  events: [Outage, ApprovalWaiting, RunFailed, DrillMissed]
---
# A placeholder, to which every delivery fails. A real address contains a token: keep it out of Git.
apiVersion: v1
kind: Secret
metadata: {name: on-call-chat, namespace: default}
stringData:
  url: https://chat.example.com/replace-this
