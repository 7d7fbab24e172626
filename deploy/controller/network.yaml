# Only clients that scrape metrics connect to the controller. The controller connects to this
# API server, to those of the clusters that it creates, and to the repositories. Their addresses
# are not known in advance, so only the metadata services of clouds are blocked.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: refloat-controller, namespace: refloat-system}
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: refloat}
    matchExpressions:
      - {key: app.kubernetes.io/component, operator: In, values: [controller, shard]}
  policyTypes: [Ingress, Egress]
  ingress:
    - ports:
        - {protocol: TCP, port: metrics}
  egress:
    # DNS and API servers, at any address: Cilium matches no node by ipBlock, and NodeLocal DNSCache and
    # Cloud DNS have link-local addresses. The metadata services use none of these ports.
    - ports:
        - {protocol: UDP, port: 53}
        - {protocol: TCP, port: 53}
        - {protocol: TCP, port: 443}
        - {protocol: TCP, port: 6443}
    - to:
        # Cilium matches no pod by ipBlock either. This includes OpenShift's DNS, whose pods use port 5353.
        - namespaceSelector: {}
        - ipBlock: {cidr: 0.0.0.0/0, except: [169.254.0.0/16]}
        - ipBlock: {cidr: "::/0", except: ["fe80::/10", "fd00:ec2::254/128"]}
