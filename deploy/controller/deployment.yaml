apiVersion: apps/v1
kind: Deployment
metadata:
  name: refloat-controller
  namespace: refloat-system
  labels: {app.kubernetes.io/name: refloat, app.kubernetes.io/component: controller}
spec:
  replicas: 2 # one is active, the other takes over
  selector:
    matchLabels: {app.kubernetes.io/name: refloat, app.kubernetes.io/component: controller}
  template:
    metadata:
      labels: {app.kubernetes.io/name: refloat, app.kubernetes.io/component: controller}
    spec:
      serviceAccountName: refloat-controller
      automountServiceAccountToken: true
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: controller
          image: refloat # set your own with kustomize's images field
          args:
            - management
            - controller
            - --act-as-accounts-in=refloat-system
            - --cache-dir=/var/cache/refloat
            - --health-addr=:8081
            - --metrics-addr=:8443
          env:
            - {name: HOME, value: /tmp}
          ports:
            - {name: metrics, containerPort: 8443}
            - {name: health, containerPort: 8081}
          readinessProbe:
            httpGet: {path: /readyz, port: health}
          livenessProbe:
            httpGet: {path: /healthz, port: health}
            initialDelaySeconds: 10
          resources:
            requests: {cpu: 100m, memory: 256Mi}
            limits: {memory: 2Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: cache, mountPath: /var/cache/refloat}
            - {name: tmp, mountPath: /tmp}
      # The cache holds fetched commits, so that a run survives the loss of its repository.
      # Use a PersistentVolumeClaim to keep them when the pod restarts.
      volumes:
        - {name: cache, emptyDir: {sizeLimit: 10Gi}}
        - {name: tmp, emptyDir: {sizeLimit: 1Gi}}
