apiVersion: v1
kind: ServiceAccount
metadata: {name: metallb, namespace: operators}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: metallb, namespace: operators}
spec:
  selector: {matchLabels: {app: metallb}}
  template:
    metadata: {labels: {app: metallb}}
    spec:
      serviceAccountName: metallb
      containers:
        - name: metallb
          image: quay.io/metallb/controller:v0.16.2
          args: [--namespace=operators, --deployment=metallb, --ml-secret-name=memberlist, --lb-class=metallb.io/metallb,
            --webhook-mode=disabled, --port=0]
          env: [{name: METALLB_POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
---
apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata: {name: office, namespace: operators}
spec: {addresses: [192.0.2.64/28]}
---
apiVersion: metallb.io/v1beta1
kind: L2Advertisement
metadata: {name: office, namespace: operators}
---
apiVersion: v1
kind: Service
metadata: {name: office, namespace: sites, annotations: {metallb.io/loadBalancerIPs: 192.0.2.70}}
spec: {type: LoadBalancer, loadBalancerClass: metallb.io/metallb, selector: {app: blog}, ports: [{port: 80}]}
