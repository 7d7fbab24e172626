name: Azure Service Operator
source: github.com/Azure/azure-service-operator
controllers:
  - images: [azureserviceoperator*]
    names: [azure-service-operator]
    handles: ["*.*.azure.com"]
    drill: Stop
    why: it would create or take over cloud resources
kinds:
  - match: ["*.*.azure.com"]
    drill:
      set: {metadata: {annotations: {serviceoperator.azure.com/reconcile-policy: skip}}}
      ignoreHealth: true
      rule: CloudResource
      why: it represents a resource outside the cluster
  - match: ["*.*.azure.com"]
    except:
      - "*.karpenter.azure.com"
      - "*.acn.azure.com"
      - "*.multitenancy.acn.azure.com"
      - "*.clusterconfig.azure.com"
      - "*.arc.azure.com"
    external:
      type: CloudResource
      byKindName: true
      id: "{metadata.annotations.serviceoperator.azure.com/resource-id}"
      keep: 'the annotation serviceoperator.azure.com/reconcile-policy: detach-on-delete'
      keptIf:
        - when: annotations[?'serviceoperator.azure.com/reconcile-policy'].orValue('') == 'skip'
          why: its annotation serviceoperator.azure.com/reconcile-policy is skip
        - when: annotations[?'serviceoperator.azure.com/reconcile-policy'].orValue('') == 'detach-on-delete'
          why: its annotation serviceoperator.azure.com/reconcile-policy is detach-on-delete
---
image: mcr.microsoft.com/k8s/azureserviceoperator
want:
  drill: has 0 replicas
---
object: {apiVersion: resources.azure.com/v1api20200601, kind: ResourceGroup}
want:
  external: 'CloudResource without an ID: deleted'
  drill: is paused
