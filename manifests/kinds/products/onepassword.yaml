name: 1Password
source: github.com/1Password/onepassword-operator, commit 9c3b1b9 (August 2026)
kinds:
  - match: [OnePasswordItem.onepassword.com]
    creates:
      - {kind: Secret, names: ["{metadata.name}"]}
---
object: {apiVersion: onepassword.com/v1, kind: OnePasswordItem}
want:
  createsSecret: example
