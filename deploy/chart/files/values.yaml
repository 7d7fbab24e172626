image:
  repository: ""
  # Default: the version of the chart.
  tag: ""
  # sha256:..., to pin the image.
  digest: ""
imagePullSecrets: []

# The only namespace with plans. It must exist. Empty means all namespaces.
watchNamespace: ""
# Give access to every kind in the API groups of Cluster API providers.
anyProvider: true
# Allow Refloat to suspend the Flux and Argo CD objects that apply your Clusters.
gitops: false
# Let the API server record who changed a plan or a schedule. Needs Kubernetes 1.36.
changedBy: false
# Let OpenShift assign the group of the volumes. Only helm template needs this; helm install detects OpenShift.
openshift: false

# Allows only scrapes of the metrics in, and everything except the metadata services of clouds out.
networkPolicy:
  enabled: true
# Lets a drain evict one replica at a time.
podDisruptionBudget:
  enabled: true
# For the Prometheus Operator, with an account that can only read metrics.
serviceMonitor:
  enabled: false
  # Those that your Prometheus selects, such as release: kube-prometheus-stack.
  labels: {}
# The account of the pod, refloat-controller.
serviceAccount:
  annotations: {}

# The web page. It has no rights of its own: each user sees and does what their token allows.
ui:
  # Where users open it, such as https://refloat.example.com. Notifications link to it.
  url: ""
  # Serve it, as the Service refloat-ui. Without sso, users paste a token of this cluster.
  enabled: false
  # A Secret with tls.crt, tls.key and ca.crt for refloat-ui.NAMESPACE.svc. Without it, the certificate is self-signed,
  # and the proxy does not verify it.
  certSecret: ""
  # The peers of a NetworkPolicy that may connect, such as your ingress controller. With sso, they reach only the proxy,
  # and empty means all. Without sso, they reach the page, and empty means none.
  from: []
  # Single sign-on with oauth2-proxy, as the Service refloat-sso. The API server of this cluster must accept the ID
  # tokens of this issuer and client.
  sso:
    # The URL of an OpenID Connect provider. Register the redirect URL https://HOST/oauth2/callback there.
    issuer: ""
    clientID: ""
    # A Secret with the entries client-secret and cookie-secret. For the second: openssl rand -hex 16
    secret: ""
    image: quay.io/oauth2-proxy/oauth2-proxy:v7.15.6
    # Additional flags, such as "--scope=openid email groups offline_access". Some providers need these scopes to put
    # groups into the ID token, and to give a refresh token. Without one, users reload the page when the ID token expires.
    args: []
  # Sends the host of url to the proxy.
  ingress:
    enabled: false
    className: ""
    annotations: {}
    # The certificate of that host. Empty means the default one of the ingress controller.
    tlsSecret: ""

# Additional flags of the controller, such as --require-approval or --max-active-runs=5.
args: []
# Additional environment variables, such as HTTPS_PROXY.
env: []
# Where recovery points are kept. By default, they and their key are on a volume, which is lost with this cluster.
# Prefer url and keySecret. With both, the controller needs no volume.
store:
  # s3://BUCKET/PREFIX. Set the credentials in env.
  url: ""
  # A Secret whose entry "key" is a private age key. Without it, the controller creates a key on the volume.
  # Either way, keep a copy outside of this cluster.
  keySecret: ""
  # The volume. Empty means the default StorageClass. helm uninstall keeps it.
  storageClass: ""
  size: 10Gi
  # Your own PersistentVolumeClaim instead. All replicas mount it.
  claim: ""
# A PersistentVolumeClaim for fetched commits. All replicas mount it. Empty means an emptyDir.
cacheClaim: ""
# A ConfigMap with a key NAME.yaml for each operator that you describe to Refloat yourself.
kindsConfigMap: ""

# More Deployments that share the checks and the runs. They need store.keySecret, and store.url or store.claim.
# All other values apply to each of them, except cacheClaim.
shards: 0
# One replica is active, and the others take over. Default: 2 with store.url and store.keySecret, otherwise 1.
# replicas: 2
# Merged into the default requests and limits.
resources: {}
# Additional volumes.
volumes: []
volumeMounts: []
podLabels: {}
podAnnotations: {}
# Each field replaces the default one.
podSecurityContext: {}
priorityClassName: ""
nodeSelector: {}
tolerations: []
affinity: {}
# By default, replicas prefer different nodes.
topologySpreadConstraints: []
