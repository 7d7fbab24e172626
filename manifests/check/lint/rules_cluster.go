package lint

var backendRules = []Rule{
	{"webhook-without-backend", Error, "The backend of an admission webhook is missing",
		"The running cluster has the backend. A new one refuses every request that the webhook matches.",
		"Add the Service and its workload, or remove the webhook."},
	{"webhook-without-ca", Error, "An admission webhook has no CA",
		"The CA was probably added by hand. On a new cluster every call of the webhook fails.",
		"Set caBundle, or let cert-manager inject it with an annotation."},
	{"webhook-blocks-itself", Error, "An admission webhook blocks its own backend",
		"On the running cluster another pod of the backend answers. On a new one there is none, and none can be created.",
		"Exclude the backend's namespace with namespaceSelector, or its pods with objectSelector."},
	{"webhook-blocks-kube-system", Warning, "An admission webhook blocks kube-system",
		"On the running cluster the pods of kube-system exist. On a new one network and DNS may wait for a webhook that needs them.",
		"Exclude kube-system with namespaceSelector."},
	{"apiservice-without-backend", Error, "The backend of an aggregated API is missing",
		"The running cluster has the backend. On a new one the API stays unavailable, and namespaces cannot be deleted.",
		"Add the Service and its workload, or remove the APIService."},
	{"conversion-without-backend", Error, "The backend of a conversion webhook is missing",
		"The running cluster has the backend. A new one refuses objects of other versions than the stored one.",
		"Add the Service and its workload."},
	{"ingress-blocks-webhook", Note, "A NetworkPolicy blocks the API server from a backend",
		"It works on clusters that do not enforce policies. On a new cluster that does, every call times out.",
		"Allow ingress to the port of the backend from any address."},
	{"egress-blocks-dns", Note, "A NetworkPolicy blocks DNS",
		"It works on clusters that do not enforce policies. On a new cluster that does, the pods cannot resolve names.",
		"Allow egress to port 53, UDP and TCP."},
	{"image-from-own-registry", Error, "An image comes from a registry that the repository deploys",
		"On the running cluster the registry works. On a new one it does not exist yet when the image is pulled.",
		"Mirror the image to a registry outside the cluster, or load it onto the nodes."},
	{"invalid-image", Error, "The name of an image is invalid",
		"The running cluster may have pods from before, or a script replaced the name. On a new one the kubelet refuses it.",
		"Write the name of a pushed image. If Flux replaces a variable in it, use the path with the Flux Kustomization."},
	{"missing-controller", Warning, "The operator of an object is missing",
		"The running cluster has the operator. On a new one nothing acts on the object.",
		"Add the operator to the repository."},
}

var admissionRules = []Rule{
	{"quota-too-small", Error, "A ResourceQuota is too small for its namespace",
		"The running cluster may have pods from before the quota. A new one refuses the last of them.",
		"Raise the quota, or request less."},
	{"quota-needs-resources", Error, "A pod lacks requests or limits that a ResourceQuota demands",
		"The running cluster may have the pods from before the quota. A new one refuses them.",
		"Set the resource, or a default in a LimitRange."},
	{"limit-range-refuses", Error, "A LimitRange refuses a container",
		"The running cluster may have the pods from before the LimitRange. A new one refuses them.",
		"Change the container's resources to fit the range."},
	{"pod-security-refuses", Error, "The Pod Security level of a namespace refuses its pods",
		"The running cluster may have the pods from before the label. A new one refuses them.",
		"Fix the pod's security settings, or lower the level of the namespace."},
}

var keyRules = []Rule{
	{"sealed-secrets-key", Error, "The key of a SealedSecret is missing",
		"The controller of a new cluster creates a new key, which does not open existing SealedSecrets.",
		"Add the key to spec.bootstrapSecrets of a RecoveryPlan or to --bootstrap-file: " +
			"a Secret whose name begins with sealed-secrets, in the controller's namespace."},
	{"sops-key", Error, "The key of a SOPS file is missing",
		"The key was created by hand. A new cluster cannot decrypt the file.",
		"Add a Secret with the age or PGP key to spec.bootstrapSecrets of a RecoveryPlan or to --bootstrap-file."},
	{"nondeterministic-render", Warning, "A field gets a new value each time it is rendered",
		"The running cluster keeps the first value. A new one gets another, which does not fit restored data and clients.",
		"Set the value, or keep it in a bootstrap Secret."},
}

var noteRules = []Rule{
	{"job-vanishes", Note, "A Job is deleted when it is done",
		"On a new cluster it runs again. After its deletion it cannot be compared with Git.",
		"Remove ttlSecondsAfterFinished, or make the Job a hook."},
	{"last-applied-too-large", Note, "An object is too large for client-side apply",
		"The running cluster may have it from when it was smaller. Client-side apply, the default of Argo CD, cannot create it.",
		"Set the sync option ServerSideApply=true."},
}
