package httpclient

import (
	"fmt"
	"net/netip"
	"os"
	"slices"

	"github.com/refloat-dev/refloat/internal/text"
)

// AllowEnv is the environment variable in which an administrator allows addresses that are rejected
// by default. It contains networks such as 127.0.0.0/8, separated by commas.
const AllowEnv = "REFLOAT_ALLOW_ADDRESSES"

// reach is the network from which an address is reachable.
type reach int

const (
	public reach = iota
	// private are addresses in private networks (RFC 1918, RFC 4193, RFC 6598).
	private
	// inner are addresses of this machine, of its local link, or of the cloud that it runs in.
	inner
)

var (
	shared = netip.MustParsePrefix("100.64.0.0/10")
	// translated addresses (RFC 6052) end with an IPv4 address.
	translated = netip.MustParsePrefix("64:ff9b::/96")
	// metadata are the metadata services of clouds that do not use a link-local address.
	metadata = []netip.Addr{netip.MustParseAddr("fd00:ec2::254"), netip.MustParseAddr("100.100.100.200"), netip.MustParseAddr("168.63.129.16")}
)

// plain returns an address without its zone, and as IPv4 if it represents an IPv4 address.
func plain(ip netip.Addr) netip.Addr {
	ip = ip.Unmap().WithZone("")
	if translated.Contains(ip) {
		b := ip.As16()
		return netip.AddrFrom4([4]byte(b[12:]))
	}
	return ip
}

func reachOf(ip netip.Addr) reach {
	switch {
	case ip.IsLoopback(), ip.IsLinkLocalUnicast(), ip.IsUnspecified(), ip.IsMulticast(), slices.Contains(metadata, ip):
		return inner
	case ip.IsPrivate(), shared.Contains(ip):
		return private
	}
	return public
}

// allowed reports whether the administrator allows an address.
func allowed(ip netip.Addr) (bool, error) {
	for _, item := range text.SplitList(os.Getenv(AllowEnv)) {
		network, err := netip.ParsePrefix(item)
		if err != nil {
			return false, Refusal(fmt.Sprintf("%s must list networks such as 127.0.0.0/8, separated by commas; %q is not one", AllowEnv, item))
		}
		if network.Contains(ip) {
			return true, nil
		}
	}
	return false, nil
}
