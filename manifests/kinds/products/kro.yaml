name: kro
source: github.com/kubernetes-sigs/kro, commit 0302e659 (August 2026); only kinds were checked
ownerLabels: [kro.run/instance-id]
kinds:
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
