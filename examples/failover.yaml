# Production runs as shop-eu. When it dies, the policy proposes a failover to shop-us.
apiVersion: refloat.dev/v1beta1
kind: RecoveryPlan
metadata:
  name: shop-eu
  namespace: default
  labels: {tier: prod}
spec:
  source:
    url: https://github.com/refloat-dev/refloat.git
    ref: {branch: main}
  cluster: {name: shop-eu, path: examples/cluster}
  state: [{path: examples/shop/clusters/prod}]
  objective: {recoveryTime: 5m}
---
# The standby. Its cluster is created in the failover, unless you create it before.
apiVersion: refloat.dev/v1beta1
kind: RecoveryPlan
metadata:
  name: shop-us
  namespace: default
  labels: {tier: prod}
spec:
  source:
    url: https://github.com/refloat-dev/refloat.git
    ref: {branch: main}
  cluster: {name: shop-us, path: examples/cluster}
  state: [{path: examples/shop/clusters/prod}]
  objective: {recoveryTime: 5m}
---
apiVersion: refloat.dev/v1beta1
kind: FailoverPolicy
metadata: {name: shop-eu, namespace: default}
spec:
  planRef: {name: shop-eu}
  mode: Propose
  unhealthy:
    for: 5s   # for a real cluster, allow more than a restart of its API server takes
  standbyRef: {name: shop-us}
