apiVersion: batch/v1
kind: Job
metadata: {name: once, namespace: default}
spec: {ttlSecondsAfterFinished: 60, template: {spec: {restartPolicy: Never, containers: [{name: a, image: "example.org/a:1"}]}}}
