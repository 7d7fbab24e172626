apiVersion: v1
kind: Pod
metadata: {name: db, namespace: default}
spec: {containers: [{name: db, image: "example.org/db:1", env: [{name: P, valueFrom: {secretKeyRef: {name: db, key: password}}}]}]}
