apiVersion: v1
kind: Service
metadata: {name: {{ .Release.Name }}}
spec: {clusterIP: None, selector: {app: {{ .Release.Name }}}, ports: [{port: 5432}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: {{ .Release.Name }}}
spec:
  serviceName: {{ .Release.Name }}
  replicas: {{ .Values.replicas }}
  selector: {matchLabels: {app: {{ .Release.Name }}}}
  template:
    metadata: {labels: {app: {{ .Release.Name }}}}
    spec:
      containers:
        - name: postgres
          image: "docker.io/library/postgres:{{ .Chart.AppVersion }}"
          env: [{name: POSTGRES_PASSWORD, valueFrom: {secretKeyRef: {name: {{ required "set password.existingSecret" .Values.password.existingSecret }}, key: password}}}]
          volumeMounts: [{name: data, mountPath: /var/lib/postgresql}]
      {{- if not .Values.storage }}
      volumes: [{name: data, emptyDir: {}}]
      {{- else }}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: {{ .Values.storage }}}}}
      {{- end }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-migrate
  annotations: {helm.sh/hook: "post-install,post-upgrade", helm.sh/hook-delete-policy: "before-hook-creation,hook-succeeded"}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: migrate, image: "ghcr.io/example/migrate:3"}]}}}
