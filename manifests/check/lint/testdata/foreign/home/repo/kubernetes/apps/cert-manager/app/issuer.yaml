apiVersion: cert-manager.io/v1
kind: ClusterIssuer
metadata: {name: home}
spec: {selfSigned: {}}
