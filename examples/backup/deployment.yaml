apiVersion: apps/v1
kind: Deployment
metadata:
  name: refloat-backup
  labels: {app.kubernetes.io/name: refloat, app.kubernetes.io/component: backup}
spec:
  replicas: 1
  # The command exits if its first backup fails, so a rollout with wrong settings does not complete.
  minReadySeconds: 60
  selector:
    matchLabels: {app.kubernetes.io/name: refloat, app.kubernetes.io/component: backup}
  template:
    metadata:
      labels: {app.kubernetes.io/name: refloat, app.kubernetes.io/component: backup}
    spec:
      serviceAccountName: refloat-backup
      automountServiceAccountToken: true
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: backup
          image: refloat
          args: [management, backup, $(TARGET), --watch, --recipient=$(RECIPIENT), --signing-key=/etc/refloat/signing/key.pem]
          # backup-credentials has AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. A role of the pod needs no Secret.
          envFrom:
            - configMapRef: {name: backup}
            - secretRef: {name: backup-credentials, optional: true}
          terminationMessagePolicy: FallbackToLogsOnError
          resources:
            requests: {cpu: 50m, memory: 128Mi}
            limits: {memory: 2Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: signing-key, mountPath: /etc/refloat/signing, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: signing-key, secret: {secretName: backup-signing-key}}
        - {name: tmp, emptyDir: {sizeLimit: 16Mi}}
