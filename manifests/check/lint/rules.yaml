# The rules of lint, sorted by ID. The type Rule describes the fields.
- id: api-not-enabled
  severity: warning
  title: An alpha or beta version is disabled by default
  why: The API server of the running cluster has the API enabled. A new one does not serve it by default.
  fix: Use a stable version, or enable the API in the manifests of the cluster.
- id: apiservice-without-backend
  severity: error
  title: The backend of an aggregated API is missing
  why: The running cluster has the backend. On a new one the API stays unavailable, and namespaces cannot be deleted.
  fix: Add the Service and its workload, or remove the APIService.
  basis: &absent Nothing that was rendered has it or may create it, and no unread chart or source could.
- id: certificate-expiry
  severity: error
  title: A certificate has expired or expires within 30 days
  why: The running cluster may have a newer one. A new cluster gets this one, and clients refuse it after its date.
  fix: Replace the certificate, or let cert-manager issue it.
  basis: The date is in the certificate, and the manifests show a client that checks it.
- id: component-namespace
  severity: warning
  title: A component copies a namespace before it is set
  why: The running cluster may have the right names from before. A new one gets the placeholders.
  fix: Move the replacement to the kustomization that sets the namespace.
- id: conversion-without-backend
  severity: error
  title: The backend of a conversion webhook is missing
  why: The running cluster has the backend. A new one refuses objects of other versions than the stored one.
  fix: Add the Service and its workload.
  basis: *absent
- id: crd-needed-at-start
  severity: error
  title: An operator looks for a CRD only when it starts
  why: The running operator was restarted after the CRD was installed. On a new cluster it ignores the objects.
  fix: Install the CRD before the operator. If every new cluster has it, use --known-kind or spec.knownKinds of a RecoveryPlan.
  basis: The operator's source shows the check, and no unread chart or source could have the CRD.
- id: credential-expiry
  severity: warning
  title: A token, key or license has expired or expires within 30 days
  why: The running cluster may have a newer one, or may need it only at startup. A new cluster gets this one.
  fix: Replace it, and update the annotation refloat.dev/expires if the object has one.
- id: default-storage-class
  severity: note
  title: A claim needs a default StorageClass
  why: The running cluster has a default class. A new one may not, and the claim stays pending.
  fix: Set storageClassName, or add a default StorageClass to the repository.
- id: dependency-cycle
  severity: error
  title: Declared dependencies form a cycle
  why: On the running cluster everything is ready. On a new one none of it starts.
  fix: Remove one of the declared dependencies.
  basis: The manifests declare each step of the cycle.
- id: deprecated-api
  severity: warning
  title: An apiVersion will be removed from Kubernetes
  why: The next cluster may run a release without it.
  fix: Use the new apiVersion.
- id: does-not-come-back
  severity: error
  title: An operator cannot create an object again, or creates it without its data
  why: The running cluster created the object under other conditions, such as an empty archive.
  fix: Change the spec as the finding says.
  basis: The operator documents this for a new object with these fields.
- id: double-dollar
  severity: warning
  title: Flux turns $$ into $
  why: Scripts and passwords reach the cluster changed. A script that ran only once fails on a new cluster.
  fix: >-
    Write $$$$, or annotate the object with kustomize.toolkit.fluxcd.io/substitute: disabled.
- id: drill-failed
  severity: error
  title: The drill of refloat try failed
  why: A running cluster can hide this, because it does not create its objects or start its pods again.
  fix: Fix the cause in the message, and run refloat try again. The report of the drill has the details.
  basis: It happened on a real API server, for a reason that is not the sandbox.
- id: duplicate-list-key
  severity: warning
  title: A list has a duplicate key
  why: The running cluster may have the object from client-side apply. Server-side apply refuses it.
  fix: Remove one of the entries.
- id: duplicate-object
  severity: error
  title: An object is defined twice, differently
  why: The running cluster has the version that was applied last. On a new one it depends on the order.
  fix: Keep one of them.
  basis: Both definitions were rendered for the same cluster.
- id: egress-blocks-dns
  severity: note
  title: A NetworkPolicy blocks DNS
  why: It works on clusters that do not enforce policies. On a new cluster that does, the pods cannot resolve names.
  fix: Allow egress to port 53, UDP and TCP.
- id: empty-kustomization
  severity: warning
  title: A Kustomization of Flux deploys nothing
  why: If it had manifests before and does not prune, the running cluster still has their objects.
  fix: None if it is meant to be empty. Otherwise correct spec.path, or list the manifests in its kustomization.
- id: empty-root
  severity: error
  title: A root Application deploys nothing
  why: The running cluster has the objects from before. A new one stays empty, and Argo CD reports it as healthy.
  fix: Correct spec.source.path. If the manifests are in subdirectories, set spec.source.directory.recurse.
  basis: The path was read as Argo CD reads it.
- id: flux-will-fail
  severity: error
  title: Flux cannot build a directory or install a chart
  why: The running cluster has the objects from before. On a new one Refloat applies them, but Flux never takes over.
  fix: Fix the problem in the message.
  basis: The files were built as Flux builds them, in the version that the repository installs.
- id: generated-value
  severity: warning
  title: An operator generates a value that is kept nowhere else
  why: The running cluster keeps the first value. A new one gets another, which does not fit data and clients outside.
  fix: Keep the value outside of the cluster.
- id: ignore-list-replaced
  severity: warning
  title: An ignore pattern turns off the default list of Flux
  why: Flux then reads files such as .sops.yaml as manifests and fails.
  fix: Add the file to .sourceignore or spec.ignore.
- id: image-from-own-registry
  severity: error
  title: An image comes from a registry that the repository deploys
  why: On the running cluster the registry works. On a new one it does not exist yet when the image is pulled.
  fix: Mirror the image to a registry outside the cluster, or load it onto the nodes.
  basis: An object of the same cluster serves exactly the host of the image.
  failsAt: start
- id: image-never-pulled
  severity: warning
  title: An image must already be on the node
  why: The image was loaded onto the nodes of the running cluster. A new node does not have it, and the pods do not start.
  fix: Push the image to a registry, and change the pull policy. If every new node has the image, ignore this finding.
- id: ingress-blocks-webhook
  severity: note
  title: A NetworkPolicy blocks the API server from a backend
  why: It works on clusters that do not enforce policies. On a new cluster that does, every call times out.
  fix: Allow ingress to the port of the backend from any address.
- id: invalid-image
  severity: error
  title: The name of an image is invalid
  why: The running cluster may have pods from before, or a script replaced the name. On a new one the kubelet refuses it.
  fix: Write the name of a pushed image. If Flux replaces a variable in it, use the path with the Flux Kustomization.
  basis: The kubelet's own parser refuses the name or takes its account for a host, and nothing in the manifests replaces it.
  failsAt: start
- id: invalid-manifest
  severity: error
  title: A file cannot be rendered
  why: The running cluster still has the old version. A new cluster would get nothing.
  fix: Correct the line or the field. If the file is not a manifest, keep it out of the directories that are deployed.
  basis: Rendering the file fails, and no value that it needs is unknown.
- id: invalid-object
  severity: error
  title: The API server refuses an object
  why: The running cluster may have an earlier version of it, or have it from before the rule. A new one does not create it.
  fix: Correct the field in the message.
  basis: The API server's own validation refuses it, and all its values are known.
  failsAt: apply
- id: job-vanishes
  severity: note
  title: A Job is deleted when it is done
  why: On a new cluster it runs again. After its deletion it cannot be compared with Git.
  fix: Remove ttlSecondsAfterFinished, or make the Job a hook.
- id: kept-but-not-found
  severity: warning
  title: Something outlives the cluster, and the next one does not use it
  why: Only the running cluster knows where it is. It stays, costs money, and the new cluster starts empty.
  fix: Commit what identifies it.
- id: last-applied-too-large
  severity: warning
  title: An object is too large for client-side apply
  why: The running cluster may have it from when it was smaller. Client-side apply, the default of Argo CD, cannot create it.
  fix: Set the sync option ServerSideApply=true.
- id: late-decryption
  severity: warning
  title: The root of Flux gets its decryption only from its own build
  why: The running root has the field. A new one refuses the encrypted Secrets, and with them the patch that adds it.
  fix: Move the patch with spec.decryption to flux-system/kustomization.yaml.
- id: limit-range-refuses
  severity: error
  title: A LimitRange refuses a container
  why: The running cluster may have the pods from before the LimitRange. A new one refuses them.
  fix: Change the container's resources to fit the range.
  basis: The values are in the manifests, and no policy there changes pods.
  failsAt: start
- id: manual-install-plan
  severity: warning
  title: A Subscription needs manual approval
  why: OLM also asks for approval of the first installation. Refloat approves only a version that Git names, so a rebuild waits.
  fix: Set startingCSV, or approve the InstallPlan with a Job or during the rebuild.
- id: metadata-dropped
  severity: warning
  title: A number or boolean in the metadata makes Flux drop data
  why: Flux reports no error. Selectors and controllers miss the labels, the annotations or the object.
  fix: Quote the value. For a variable, put the quotes into its value.
- id: missing-catalog
  severity: warning
  title: The CatalogSource of a Subscription is missing
  why: The running cluster has the catalog. On a new one OLM does not find the operator.
  fix: Add the CatalogSource, unless the installation of the cluster creates it.
- id: missing-claim
  severity: error
  title: A PersistentVolumeClaim, or a claim or template for devices, is missing
  why: The running cluster has it. On a new one, pods that use it stay pending.
  fix: Add the claim to the repository.
  basis: *absent
  failsAt: start
- id: missing-configmap
  severity: error
  title: A ConfigMap is missing
  why: It was probably created by hand. On a new cluster, pods that need it will not start.
  fix: Add the ConfigMap to the repository.
  basis: *absent
  failsAt: start
- id: missing-controller
  severity: warning
  title: The operator of an object is missing
  why: The running cluster has the operator. On a new one nothing acts on the object.
  fix: Add the operator to the repository.
- id: missing-definition
  severity: error
  title: The CRD of a kind is missing
  why: The CRD was probably installed by hand. A new API server does not know the kind.
  fix: >-
    Add the CustomResourceDefinition, or the path that has it. If something else installs it, use --known-kind or spec.knownKinds of a
    RecoveryPlan.
  basis: *absent
- id: missing-dependency
  severity: error
  title: A declared dependency does not exist
  why: The running cluster had the object. On a new one the wait never ends.
  fix: Fix the reference, or add the object.
  basis: *absent
- id: missing-gateway-class
  severity: warning
  title: A GatewayClass is missing
  why: The running cluster has it. On a new one no controller serves the Gateway.
  fix: Add the GatewayClass and its controller to the repository.
- id: missing-ingress-class
  severity: warning
  title: An IngressClass is missing
  why: The running cluster has it. On a new one no controller serves the Ingress.
  fix: Add the IngressClass and its controller to the repository.
- id: missing-key
  severity: error
  title: A Secret or ConfigMap lacks a key that is used
  why: The key was probably added by hand. On a new cluster the container will not start.
  fix: Add the key, or mark the reference as optional.
  basis: The object is in the manifests, and nothing there adds keys to it.
  failsAt: start
- id: missing-namespace
  severity: error
  title: A Namespace is missing
  why: The running cluster has it. A new one refuses every object in it.
  fix: Add a Namespace to the repository.
  basis: *absent
  failsAt: apply
- id: missing-port
  severity: error
  title: A readiness or startup probe names a port that its container lacks
  why: The running cluster may have pods from before the change. On a new one no pod becomes ready.
  fix: Give the port of the container that name, or write its number in the probe.
  basis: The kubelet looks for the name only among the ports of that container.
  failsAt: start
- id: missing-priority-class
  severity: error
  title: A PriorityClass is missing
  why: The running cluster has it. A new one refuses pods that use it.
  fix: Add the PriorityClass to the repository.
  basis: *absent
  failsAt: start
- id: missing-reference
  severity: error
  title: An issuer, secret store or other object that an operator needs is missing
  why: The running cluster has what the operator made with it, such as certificates or Secrets. A new one gets none.
  fix: Add the object to the repository, and any credentials for it to spec.bootstrapSecrets of a RecoveryPlan or to --bootstrap-file.
  basis: *absent
- id: missing-role
  severity: warning
  title: A Role or ClusterRole is missing
  why: The running cluster has it. On a new one the binding grants nothing.
  fix: Add the role to the repository.
- id: missing-runtime-class
  severity: error
  title: A RuntimeClass is missing
  why: The running cluster has it. A new one refuses pods that use it.
  fix: Add the RuntimeClass to the repository.
  basis: *absent
  failsAt: start
- id: missing-scale-target
  severity: warning
  title: The target of an autoscaler is missing
  why: The workload was probably created by hand or renamed. On a new cluster nothing is scaled.
  fix: Fix the target, or remove the autoscaler.
- id: missing-secret
  severity: error
  title: A Secret is missing
  why: It was probably created by hand. On a new cluster, pods that need it will not start.
  fix: >-
    Add it to spec.bootstrapSecrets of a RecoveryPlan or to --bootstrap-file, or add a SealedSecret, ExternalSecret or Certificate that
    creates it.
  basis: *absent
  failsAt: start
- id: missing-service-account
  severity: error
  title: A ServiceAccount is missing
  why: The running cluster has it. A new one refuses every pod that uses it.
  fix: Add the ServiceAccount to the repository.
  basis: *absent
  failsAt: start
- id: missing-source
  severity: error
  title: A Flux source is missing
  why: The running cluster has it. On a new one Flux has nothing to read.
  fix: Add the source to the repository.
  basis: *absent
- id: missing-storage-class
  severity: error
  title: A StorageClass is missing
  why: The running cluster has it. On a new one the claim and its pods stay pending.
  fix: Add the StorageClass and its provisioner to the repository.
  basis: *absent
  failsAt: start
- id: missing-volume
  severity: error
  title: No PersistentVolume fits a claim
  why: The running cluster has the volume. On a new one the claim and its pods stay pending.
  fix: Add the PersistentVolume to the repository, or fix the claim.
  basis: *absent
- id: names-old-cluster
  severity: error
  title: A manifest has a UID or an address that only the present cluster has
  why: It fits the running cluster. A new one has another.
  fix: Remove it from the manifest.
  basis: An API server gives each object that it creates a new UID.
- id: namespace-forbidden
  severity: note
  title: A cluster-scoped object has a namespace
  why: The API server ignores the field, and tools that look for the object in that namespace do not find it.
  fix: Remove metadata.namespace.
- id: namespace-required
  severity: error
  title: An object has no namespace
  why: Without a namespace it goes wherever kubectl points at the time.
  fix: Set metadata.namespace in the file or the kustomization, the namespace of the path in a RecoveryPlan, or --default-namespace.
  basis: The kind has a namespace, and neither the object nor what deploys it sets one.
  failsAt: apply
- id: nondeterministic-render
  severity: warning
  title: A field gets a new value each time it is rendered
  why: The running cluster keeps the first value. A new one gets another, which does not fit restored data and clients.
  fix: Set the value, or keep it in a bootstrap Secret.
- id: not-checked
  severity: warning
  title: A chart or source could not be read
  why: Its objects are unknown, so they can have any problem.
  fix: Check its address and the network, or use --mirror. Pass credentials with --bootstrap-file.
- id: not-deployed
  severity: warning
  title: No cluster deploys some manifests
  why: If they were applied by hand, the running cluster has them and a new one does not.
  fix: If a cluster needs them, add them to it. To check them alone, run refloat try DIR; refloat try -v lists every file.
- id: object-too-large
  severity: error
  title: An object is larger than an API server stores
  why: A new cluster refuses it.
  fix: Split it, or shorten descriptions.
  basis: The object was measured against the default limit of etcd.
  failsAt: apply
- id: operator-group
  severity: error
  title: The namespace of a Subscription does not have exactly one OperatorGroup
  why: The running cluster may have one from the web console. On a new one OLM does not install the operator.
  fix: Keep exactly one OperatorGroup in the namespace.
  basis: The OperatorGroups of the namespace were counted, and no unread chart or source could have one.
- id: order-deadlock
  severity: error
  title: A workload needs an object that waits for it
  why: The running cluster already has the object. On a new one neither of them gets ready.
  fix: Move the dependency to an earlier wave or unit.
  basis: The manifests declare the wait, and the workload cannot start without the object.
- id: order-fault
  severity: error
  title: The objects cannot be ordered
  why: The running cluster needs no order. A new one cannot be created without one.
  fix: Fix the problem in the message.
  basis: A rebuild orders the objects with the same code, and stops here.
- id: pod-security-refuses
  severity: error
  title: The Pod Security level of a namespace refuses its pods
  why: The running cluster may have the pods from before the label. A new one refuses them.
  fix: Fix the pod's security settings, or lower the level of the namespace.
  basis: Kubernetes' own Pod Security checks refuse the pod, and no policy in the manifests changes pods.
  failsAt: start
- id: project-forbids
  severity: warning
  title: An AppProject does not permit what its Application deploys
  why: The project may have been changed by hand, or after the last sync. On a new cluster Argo CD syncs nothing of the Application.
  fix: Add it to sourceRepos, destinations or clusterResourceWhitelist of the AppProject.
- id: quota-needs-resources
  severity: error
  title: A pod lacks requests or limits that a ResourceQuota demands
  why: The running cluster may have the pods from before the quota. A new one refuses them.
  fix: Set the resource, or a default in a LimitRange.
  basis: The values are in the manifests, and no policy there changes pods.
  failsAt: start
- id: quota-too-small
  severity: error
  title: A ResourceQuota is too small for its namespace
  why: The running cluster may have pods from before the quota. A new one refuses the last of them.
  fix: Raise the quota, or request less.
  basis: The sum counts only what is in the manifests.
- id: rate-limited
  severity: note
  title: Each new cluster uses up a part of a rate limit
  why: The running cluster asked once. After several rebuilds in a row, the service refuses.
  fix: Rebuild less often, or keep the result. refloat check names the first rebuild that a schedule loses.
- id: refused-definition
  severity: error
  title: The admission policy of Gateway API refuses a CRD
  why: The running cluster may have the CRD from before the policy. On a new one it can be applied only until the policy takes effect.
  fix: Take the policy and all CRDs from the same release of Gateway API, or leave out the policy and its binding.
  basis: The policy and the CRD are both in the manifests, and the policy can take effect first.
  failsAt: apply
- id: removed-api
  severity: error
  title: An apiVersion was removed from Kubernetes
  why: Upgrades converted the objects of the running cluster. A new API server refuses this version.
  fix: Use the new apiVersion.
  basis: The source of that release of Kubernetes no longer has it.
  failsAt: apply
- id: removed-field
  severity: error
  title: A type of volume or an annotation no longer works in Kubernetes
  why: The running cluster may have an older release. A new one accepts the object, but does not act on the field.
  fix: Use its replacement.
  basis: The source of that release of Kubernetes no longer has it.
- id: removed-setting
  severity: error
  title: A flag, feature gate or admission plugin was removed from Kubernetes
  why: The running cluster may have an older release. On a new one the component does not start.
  fix: Remove it from the manifests of the cluster.
  basis: The source of that release of Kubernetes no longer has it.
- id: resource-beside-its-release
  severity: warning
  title: A Kustomization, Application or chart has both a custom resource and the source of its CRD
  why: Flux and Argo CD check all its objects before they apply any. Refloat gets past this, but they alone never do.
  fix: Move the custom resource to one that is applied later. With Argo CD, you can also set SkipDryRunOnMissingResource=true.
- id: retired-operator-api
  severity: warning
  title: Newer releases of an operator do not serve an apiVersion
  why: The CRD is not in the manifests, so a new cluster may get a newer release than the running one.
  fix: Use the new apiVersion.
- id: sealed-secrets-key
  severity: error
  title: The key of a SealedSecret is missing
  why: The controller of a new cluster creates a new key, which does not open existing SealedSecrets.
  fix: >-
    Add the key to spec.bootstrapSecrets of a RecoveryPlan or to --bootstrap-file: a Secret whose name begins with sealed-secrets, in the
    controller's namespace.
  basis: No bootstrap Secret has a key that opens it.
- id: sops-key
  severity: error
  title: The key of a SOPS file is missing
  why: The key was created by hand. A new cluster cannot decrypt the file.
  fix: Add a Secret with the age or PGP key to spec.bootstrapSecrets of a RecoveryPlan or to --bootstrap-file.
  basis: No bootstrap Secret has a key that opens it.
- id: source-ending
  severity: warning
  title: The end of an image or chart repository is announced
  why: The running cluster keeps its copy. After the end, a new one cannot download it.
  fix: Use its new address, or your own copy.
- id: source-gone
  severity: error
  title: An image or chart repository is gone
  why: The running cluster has a copy from before. A new one must download it.
  fix: Use its new address, or your own copy.
  basis: Refloat's table, which is at most six months old, has two reports of it, and no download says otherwise.
- id: source-in-own-cluster
  severity: warning
  title: A Git repository, chart or backup comes from a server that the repository deploys
  why: On the running cluster the server works. On a new one it has no data yet when the source is read.
  fix: Use a copy outside the cluster.
- id: source-outdated
  severity: note
  title: An image or chart repository is frozen or has moved
  why: A new cluster can probably download it today, but that can end without notice.
  fix: Use its new address, or its successor.
- id: sync-wave-contradiction
  severity: error
  title: An object is in an earlier wave than its dependency
  why: The running cluster has the dependency from the last sync. On a new one the wave never becomes healthy.
  fix: Put the dependency into the same or an earlier wave.
  basis: The manifests declare both waves, and the pods cannot start without the object.
- id: trusts-old-cluster
  severity: warning
  title: A service outside trusts the keys of the present cluster
  why: A new cluster has other keys. Its pods become ready, and the service refuses their tokens.
  fix: Keep the keys, or tell the service about each new cluster.
- id: unknown-field
  severity: warning
  title: The API server drops an unknown field
  why: Client-side apply accepts the object, but the field has no effect. Server-side apply refuses it, and so does a rebuild with Argo CD.
  fix: Correct the name or the place of the field, or remove it.
- id: unquoted-number
  severity: warning
  title: Flux changes an unquoted value in a kustomization
  why: >-
    With newTag: 1.30, a new cluster pulls the tag 1.3.
  fix: Quote the value.
- id: upgrade-only-hook
  severity: note
  title: A hook of a chart runs only on upgrades
  why: Every rebuild is an installation. A new version that the running cluster has not seen starts without its migration.
  fix: Add pre-install or post-install to the hook, or let the running cluster upgrade before it is deleted.
- id: version-not-served
  severity: error
  title: A version of a kind is not served
  why: The running cluster already stores the object. A new API server refuses this version.
  fix: Use an apiVersion that is served.
  basis: The CRD or the release of Kubernetes lists the versions that it serves.
  failsAt: apply
- id: webhook-blocks-itself
  severity: error
  title: An admission webhook blocks its own backend
  why: On the running cluster another pod of the backend answers. On a new one there is none, and none can be created.
  fix: Exclude the backend's namespace with namespaceSelector, or its pods with objectSelector.
  basis: The rules and selectors of the webhook match those pods, and its failure policy is Fail.
- id: webhook-blocks-kube-system
  severity: warning
  title: An admission webhook blocks kube-system
  why: On the running cluster the pods of kube-system exist. On a new one network and DNS may wait for a webhook that needs them.
  fix: Exclude kube-system with namespaceSelector.
- id: webhook-without-backend
  severity: error
  title: The backend of an admission webhook is missing
  why: The running cluster has the backend. A new one refuses every request that the webhook matches.
  fix: Add the Service and its workload, or remove the webhook.
  basis: *absent
- id: webhook-without-ca
  severity: error
  title: An admission webhook has no CA
  why: The CA was probably added by hand. On a new cluster every call of the webhook fails.
  fix: Set caBundle, or let cert-manager inject it with an annotation.
  basis: Nothing in the manifests injects a CA or has the right to, and the failure policy is Fail.
