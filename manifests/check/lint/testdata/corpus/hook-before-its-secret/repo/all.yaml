apiVersion: v1
kind: Namespace
metadata: {name: shop}
---

apiVersion: v1
kind: Secret
metadata: {name: db, namespace: shop}
stringData: {password: canary-7f}
---
apiVersion: batch/v1
kind: Job
metadata: {name: migrate, namespace: shop, annotations: {argocd.argoproj.io/hook: PreSync, argocd.argoproj.io/hook-delete-policy: BeforeHookCreation}}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: m, image: "example.org/m:1", envFrom: [{secretRef: {name: db}}]}]}}}
