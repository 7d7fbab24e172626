# The tests add the release manifests in vendor.
resources: [vendor/operator.yaml, vendor/plugin.yaml, orders.yaml]
patches:
  # The certificates of the plugin are bootstrap secrets, so that the cluster needs no cert-manager.
  - target: {group: cert-manager.io}
    patch: '{$patch: delete, apiVersion: cert-manager.io/v1, kind: Any, metadata: {name: any}}'
  # The programs are compiled without optimization, and need more than the limits of the release.
  - target: {kind: Deployment, name: cnpg-controller-manager}
    patch: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: cnpg-controller-manager}
      spec:
        template:
          spec:
            containers:
              - name: manager
                image: example.com/cloudnative-pg:1
                env: [{name: OPERATOR_IMAGE_NAME, value: "example.com/cloudnative-pg:1"}]
                resources: {limits: null}
                startupProbe: {periodSeconds: 1, failureThreshold: 180}
                livenessProbe: {timeoutSeconds: 10}
                readinessProbe: {timeoutSeconds: 10}
  - target: {kind: Deployment, name: barman-cloud}
    patch: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: barman-cloud}
      spec:
        template:
          spec:
            containers:
              - name: barman-cloud
                image: example.com/postgresql:@POSTGRESQL@
                env: [{name: SIDECAR_IMAGE, value: "example.com/postgresql:@POSTGRESQL@", valueFrom: null}]
                readinessProbe: {initialDelaySeconds: 0, periodSeconds: 1}
