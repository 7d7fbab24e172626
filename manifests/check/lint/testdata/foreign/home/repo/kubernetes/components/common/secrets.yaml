apiVersion: v1
kind: Secret
metadata: {name: cluster-secrets}
stringData: {SECRET_DOMAIN: canary-7f.example.org}
