apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: discounts.shop.example.com}
spec:
  group: shop.example.com
  scope: Namespaced
  names: {kind: Discount, plural: discounts}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              required: [percent]
              properties:
                percent: {type: integer, minimum: 1, maximum: 90}
                category: {type: string}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: healthchecks.monitoring.example.com}
spec:
  group: monitoring.example.com
  scope: Namespaced
  names: {kind: HealthCheck, plural: healthchecks}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              required: [url]
              properties:
                url: {type: string, pattern: "^https?://"}
                intervalSeconds: {type: integer, default: 30}
