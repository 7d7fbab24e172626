name: Config Connector
source: github.com/GoogleCloudPlatform/k8s-config-connector
controllers:
  - images: [cnrm/*]
    handles: ["*.cnrm.cloud.google.com", "*.*.cnrm.cloud.google.com"]
    label: cnrm.cloud.google.com/component
    drill: Stop
    why: it would create or take over cloud resources
kinds:
  - match: [ConfigConnector.core.cnrm.cloud.google.com, ConfigConnectorContext.core.cnrm.cloud.google.com]
    drill:
      set: {spec: {actuationMode: Paused}}
      allowCredentials: true
      rule: CloudResource
      why: it would create or take over cloud resources
  - match: ["*.*.cnrm.cloud.google.com"]
    drill:
      set: {metadata: {annotations: {cnrm.cloud.google.com/deletion-policy: abandon}}}
      ignoreHealth: true
      rule: CloudResource
      why: it represents a resource outside the cluster
  - match: ["*.*.cnrm.cloud.google.com"]
    except: ["*.core.cnrm.cloud.google.com", "*.customize.core.cnrm.cloud.google.com"]
    external:
      type: CloudResource
      byKindName: true
      id: "{spec.resourceID}"
      foundByID: true
      keep: 'the annotation cnrm.cloud.google.com/deletion-policy: abandon'
      keptIf:
        - when: annotations[?'cnrm.cloud.google.com/deletion-policy'].orValue('') == 'abandon'
          why: its annotation cnrm.cloud.google.com/deletion-policy is abandon
---
image: gcr.io/gke-release/cnrm/controller
want:
  drill: has 0 replicas
---
object:
  apiVersion: sql.cnrm.cloud.google.com/v1beta1
  kind: SQLInstance
  spec: {resourceID: orders}
want:
  external: 'CloudResource orders: deleted'
  drill: is paused
