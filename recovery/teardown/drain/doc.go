// Package drain releases the external resources of a cluster before the cluster is deleted. Their
// controllers are deleted with the cluster, so the resources would remain. The order is:
//
//  1. Scale the controllers of Flux, Argo CD and similar tools to zero. They would recreate
//     the objects.
//  2. Delete Services of type LoadBalancer, Ingresses and Gateways.
//  3. Delete claims whose volumes are deleted with them, and then their pods.
//  4. Delete custom objects that represent cloud resources or clusters.
//  5. Wait until DNS records are deleted, and delete the machines that run the pods.
//
// Before the first deletion, an admission policy keeps operators from creating claims and load balancers again.
// What was created after the drain began all the same is a leftover, so that the drain ends.
//
// Look reads the cluster and Next decides, without side effects. Drain repeats both, carries out
// the decision and waits for changes. Each step can be repeated, so another process can continue.
package drain
