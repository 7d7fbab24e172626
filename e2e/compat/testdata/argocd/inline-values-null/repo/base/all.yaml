apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: job}
