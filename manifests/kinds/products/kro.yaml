name: kro
source: kro.run
kinds:
  - match: ["*.kro.run"]
    except: [ResourceGraphDefinition.kro.run, GraphRevision.kro.run]
    external:
      type: CloudResource
      composes: true
---
object: {apiVersion: kro.run/v1alpha1, kind: WebShop}
want:
  external: composes CloudResource
