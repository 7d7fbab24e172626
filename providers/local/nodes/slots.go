package nodes

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"

	"github.com/refloat-dev/refloat/providers/local/controlplane"
)

// Addresses that are the same in every cluster, because each has its own network namespace.
const (
	routerIP = controlplane.RouterIP
	// clusterRange contains the addresses of pods and nodes.
	clusterRange = "10.244.0.0/15"
	// dnsIP is CoreDNS on each node.
	dnsIP = "169.254.20.10"
	// slirpDNS is where slirp4netns forwards to the name server of this machine.
	slirpDNS  = "10.0.2.3"
	proxyPort = "3128"
)

// slot is the number from which a node gets its addresses.
type slot int

const maxSlot = 250

func (s slot) nodeIP() string  { return fmt.Sprintf("10.245.0.%d", s+1) }
func (s slot) podCIDR() string { return fmt.Sprintf("10.244.%d.0/24", s) }

// assignSlots returns the slot of each node. A node keeps the slot of its pod CIDR, and others get the
// lowest free ones. A node is missing if no slot is left or if its pod CIDR is not that of a slot.
func assignSlots(nodes []*corev1.Node) map[string]slot {
	byCIDR, slots := map[string]string{}, map[string]slot{}
	var waiting []string
	for _, n := range nodes {
		if n.Spec.PodCIDR == "" {
			waiting = append(waiting, n.Name)
		} else {
			byCIDR[n.Spec.PodCIDR] = n.Name
		}
	}
	for s := slot(1); s <= maxSlot; s++ {
		if name, taken := byCIDR[s.podCIDR()]; taken {
			slots[name] = s
		} else if len(waiting) > 0 {
			slots[waiting[0]], waiting = s, waiting[1:]
		}
	}
	return slots
}
