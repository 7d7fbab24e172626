# Only dev has these: a mailbox that catches all mail, and a discount for tests.
apiVersion: apps/v1
kind: Deployment
metadata: {name: mailbox}
spec:
  selector: {matchLabels: {app: mailbox}}
  template:
    metadata: {labels: {app: mailbox}}
    spec:
      containers:
        - name: mailbox
          image: registry.example.com/shop/mailbox:1.1.0
          ports: [{name: smtp, containerPort: 2525}]
---
apiVersion: v1
kind: Service
metadata: {name: mailbox}
spec:
  selector: {app: mailbox}
  ports: [{port: 25, targetPort: smtp}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: mailbox}
spec:
  podSelector: {matchLabels: {app: mailbox}}
  ingress:
    - from: [{podSelector: {}}]
---
apiVersion: shop.example.com/v1
kind: Discount
metadata: {name: testers}
spec: {percent: 90}
