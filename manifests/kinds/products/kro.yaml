name: kro
ran: 0.9.4
source: github.com/kubernetes-sigs/kro v0.9.4
controllers:
  - images: [kro/kro]
    handles: [ResourceGraphDefinition.kro.run, "*.internal.kro.run"]
kinds:
  - match: [ResourceGraphDefinition.kro.run]
    health: {conditions: [Ready]}
    # The plural follows the rules of English, so it comes from the cluster.
    defines:
      - group: "{spec.schema.group}"
        defaultGroup: kro.run
        kind: "{spec.schema.kind}"
        versions: ["{spec.schema.apiVersion}"]
        namespaced: spec.schema.?scope.orValue('') != 'Cluster'
  - match: [CustomResourceDefinition.apiextensions.k8s.io]
    derived:
      - from: {kind: ResourceGraphDefinition.kro.run, names: ["{metadata.labels.kro.run/resource-graph-definition-name}"], namespaces: ["*"]}
        why: kro creates it from a ResourceGraphDefinition
  # A definition can give its instances another API group. Add such a group in a file of your own.
  - match: ["*.kro.run"]
    except: [ResourceGraphDefinition.kro.run]
    external:
      type: CloudResource
      composes: true
---
object: {apiVersion: kro.run/v1alpha1, kind: WebShop}
want:
  external: composes CloudResource
---
object:
  apiVersion: kro.run/v1alpha1
  kind: ResourceGraphDefinition
  spec: {schema: {apiVersion: v1alpha1, kind: Redis}}
  status: {conditions: [{type: GraphAccepted, status: "True"}]}
want:
  health: 'Progressing: its operator has not reported Ready yet'
  defines: namespaced Redis.kro.run [v1alpha1]
---
object:
  apiVersion: kro.run/v1alpha1
  kind: ResourceGraphDefinition
  spec: {schema: {apiVersion: v2, kind: Tenant, group: platform.example.com, scope: Cluster}}
want:
  defines: Tenant.platform.example.com [v2]
---
object:
  apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: {labels: {kro.run/resource-graph-definition-name: redis}}
want:
  derived: kro creates it from a ResourceGraphDefinition, if ResourceGraphDefinition.kro.run redis exists
