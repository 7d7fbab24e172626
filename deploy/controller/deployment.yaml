apiVersion: apps/v1
kind: Deployment
metadata:
  name: refloat-controller
  namespace: refloat-system
  labels: {app.kubernetes.io/name: refloat, app.kubernetes.io/component: controller}
spec:
  # Only one node can mount the volume of the store, so there is one pod, which stops before the next one starts.
  replicas: 1
  strategy:
    rollingUpdate: {maxSurge: 0, maxUnavailable: 1}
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
        # The user is that of the image, or the one that OpenShift assigns. The group lets it write to the
        # volume. OpenShift assigns that too, and refuses this one, so it is left out there.
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          matchLabelKeys: [pod-template-hash]
          labelSelector:
            matchLabels: {app.kubernetes.io/name: refloat, app.kubernetes.io/component: controller}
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
            # An eighth of it is for the work of runs; more of them wait for their turn.
            - name: GOMEMLIMIT
              valueFrom:
                resourceFieldRef: {resource: limits.memory, divisor: "1"}
            # Not flags, so that commands that are started with kubectl exec use the same store.
            - {name: REFLOAT_STORE, value: /var/lib/refloat/store}
            - {name: REFLOAT_STORE_KEY, value: /var/lib/refloat/store.key}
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
            - {name: store, mountPath: /var/lib/refloat}
            - {name: tmp, mountPath: /tmp}
      # The cache holds fetched commits, so that a run survives the loss of its repository.
      # Use a PersistentVolumeClaim to keep them when the pod restarts.
      volumes:
        - {name: cache, emptyDir: {sizeLimit: 10Gi}}
        - {name: store, persistentVolumeClaim: {claimName: refloat-store}}
        - {name: tmp, emptyDir: {sizeLimit: 1Gi}}
