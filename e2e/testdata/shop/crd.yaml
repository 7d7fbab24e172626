apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: discounts.shop.example.com
spec:
  group: shop.example.com
  scope: Namespaced
  names: {kind: Discount, listKind: DiscountList, plural: discounts, singular: discount}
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
---
apiVersion: shop.example.com/v1
kind: Discount
metadata:
  name: spring
  namespace: shop
  annotations:
    config.kubernetes.io/depends-on: apps/namespaces/shop/Deployment/catalogue
spec:
  percent: 15
