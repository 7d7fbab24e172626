apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ .Release.Name }}-certgen
  annotations: {helm.sh/hook: "pre-install, pre-upgrade", helm.sh/hook-weight: "-1"}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-certgen
  annotations: {helm.sh/hook: "pre-install, pre-upgrade"}
spec:
  template:
    spec:
      serviceAccountName: {{ .Release.Name }}-certgen
      restartPolicy: Never
      containers: [{name: certgen, image: "gateway:1.8.0"}]
