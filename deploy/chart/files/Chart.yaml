apiVersion: v2
name: refloat
description: Rebuilds Kubernetes clusters from Git with Cluster API, and verifies that they match
type: application
kubeVersion: ">=1.30.0-0"
home: https://github.com/refloat-dev/refloat
keywords: [cluster-api, gitops, disaster-recovery]
