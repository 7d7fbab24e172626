apiVersion: v1
kind: ServiceAccount
metadata: {name: trust-manager, namespace: operators}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: trust-manager, namespace: operators}
spec:
  selector: {matchLabels: {app: trust-manager}}
  template:
    metadata: {labels: {app: trust-manager}}
    spec:
      serviceAccountName: trust-manager
      containers:
        - name: trust-manager
          image: quay.io/jetstack/trust-manager:v0.25.0
          args: [--trust-namespace=operators, --secret-targets-enabled, --leader-elect=false]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: our-ca, namespace: operators}
data: {ca.crt: CERTIFICATE}
---
apiVersion: trust.cert-manager.io/v1alpha1
kind: Bundle
metadata: {name: roots}
spec:
  sources: [{configMap: {name: our-ca, key: ca.crt}}]
  target:
    configMap: {key: ca.crt}
    secret: {key: ca.crt}
    namespaceSelector: {matchLabels: {trust: "true"}}
