// Package nodes runs the nodes of a cluster with real containers on this machine, without Docker.
//
// Process is a component of the control plane, like kwok. It watches the Node objects and starts a
// first process for each, in new namespaces and with a root directory of its own. That one starts
// containerd, the kubelet, kube-proxy and CoreDNS.
//
//	this machine      router, 10.245.0.1                      node N, 10.245.0.(N+1)
//	API server    <-  forwarded port                      <-  kubelet, pods in 10.244.N.0/24
//	API server    ->  socket for logs, exec and webhooks  ->  kubelet, pods
//	registries    <-  proxy with a password               <-  containerd
//
// The router is a network namespace without a default route. Only sockets of Process connect it to
// this machine, which gets no interface, route, firewall rule or mount. If Process ends, also by SIGKILL,
// the first processes end, and the kernel removes all processes and namespaces of their nodes.
//
// A node keeps accidents away from the files and disks of this machine. It is not a security
// boundary: its containers run as root on the same kernel.
package nodes
