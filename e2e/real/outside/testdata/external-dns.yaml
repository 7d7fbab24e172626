apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: external-dns}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
subjects: [{kind: ServiceAccount, name: default, namespace: dns}]
---
apiVersion: v1
kind: Namespace
metadata: {name: dns}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: external-dns, namespace: dns}
spec:
  selector: {matchLabels: {app: external-dns}}
  template:
    metadata: {labels: {app: external-dns}}
    spec:
      containers:
        - name: external-dns
          image: example.com/external-dns:1
          args: [--source=service, --policy=sync, --interval=10s, --txt-owner-id=OWNER, --provider=webhook, "--webhook-provider-url=http://10.245.0.1:8888"]
---
apiVersion: v1
kind: Service
metadata: {name: web, namespace: default, annotations: {external-dns.kubernetes.io/hostname: shop.example.com}}
spec: {type: LoadBalancer, ports: [{port: 80}]}
