apiVersion: v1
kind: Namespace
metadata: {name: NAMESPACE}
---
apiVersion: v1
kind: Secret
metadata: {name: db, namespace: NAMESPACE}
stringData: {CANARY: canary-7Gq2x}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: crash, namespace: NAMESPACE}
spec:
  selector: {matchLabels: {app: crash}}
  template:
    metadata: {labels: {app: crash}}
    spec:
      containers:
      - name: main
        image: example.com/tool:1
        args: [say, starting, env, CANARY, say, Y2FuYXJ5LTdHcTJ4, say, 'postgres://app:other@db', say, giving up, exit, '3']
        envFrom: [{secretRef: {name: db}}]
        readinessProbe: {tcpSocket: {port: 1}, periodSeconds: 60}
---
apiVersion: v1
kind: Pod
metadata: {name: init, namespace: NAMESPACE}
spec:
  initContainers: [{name: prepare, image: 'example.com/tool:1', args: [read, /absent]}]
  restartPolicy: Never
  containers:
  - name: main
    image: example.com/tool:1
---
apiVersion: batch/v1
kind: Job
metadata: {name: job, namespace: NAMESPACE}
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      containers:
      - name: main
        image: example.com/tool:1
        args: [say, migration 7 failed, exit, '2']
---
apiVersion: v1
kind: Pod
metadata: {name: memory, namespace: NAMESPACE}
spec:
  restartPolicy: Never
  containers:
  - name: main
    image: example.com/tool:1
    args: [say, loading, allocate, '200']
    resources: {limits: {memory: 32Mi}}
---
apiVersion: v1
kind: Pod
metadata: {name: readiness, namespace: NAMESPACE}
spec:
  containers:
  - name: main
    image: example.com/tool:1
    args: [say, listening, serve, ':8080']
    envFrom: [{secretRef: {name: db}}]
    readinessProbe: {exec: {command: [/tool, env, CANARY, exit, '1']}, periodSeconds: 5, timeoutSeconds: 60}
---
apiVersion: v1
kind: Pod
metadata: {name: liveness, namespace: NAMESPACE}
spec:
  restartPolicy: Never
  containers:
  - name: main
    image: example.com/tool:1
    args: [say, listening, serve, ':8080']
    livenessProbe: {httpGet: {port: 8080, path: /absent}, failureThreshold: 1, periodSeconds: 1, timeoutSeconds: 60}
    startupProbe: {tcpSocket: {port: 8080}, failureThreshold: 180, periodSeconds: 1}
---
apiVersion: v1
kind: Pod
metadata: {name: config, namespace: NAMESPACE}
spec:
  containers:
  - name: main
    image: example.com/tool:1
    envFrom: [{secretRef: {name: absent}}]
---
apiVersion: v1
kind: Pod
metadata: {name: no-image, namespace: NAMESPACE}
spec:
  containers:
  - name: main
    image: example.com/absent:1
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: no-registry, namespace: NAMESPACE}
spec:
  selector: {matchLabels: {app: no-registry}}
  template:
    metadata: {labels: {app: no-registry}}
    spec:
      containers:
      - name: main
        image: unreachable.example/app:1
---
apiVersion: v1
kind: Pod
metadata: {name: no-node, namespace: NAMESPACE}
spec:
  nodeSelector: {absent: label}
  containers:
  - name: main
    image: example.com/tool:1
