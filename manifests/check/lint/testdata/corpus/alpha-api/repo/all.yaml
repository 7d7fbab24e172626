apiVersion: certificates.k8s.io/v1alpha1
kind: ClusterTrustBundle
metadata: {name: roots}
spec: {trustBundle: x}
