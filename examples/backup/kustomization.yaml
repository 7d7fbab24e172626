# Runs 'refloat management backup --watch' in the management cluster. Set the image and the two
# values below, and create the Secrets backup-signing-key and backup-credentials.
# See docs/reference/backup-targets.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: refloat-backup
resources: [rights.yaml, deployment.yaml]
images:
  - {name: refloat, newName: registry.example.com/refloat, newTag: v0.1.0}
configMapGenerator:
  - name: backup
    literals:
      - TARGET=s3://my-bucket/management
      - RECIPIENT=age1replace-with-your-public-key
      # For S3: the region, and the server if it is not AWS.
      - AWS_REGION=eu-central-1
      # - AWS_ENDPOINT_URL=https://s3.example.com
