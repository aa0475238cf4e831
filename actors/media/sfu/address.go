package sfu

import (
	"cmp"
	"context"
	"net"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

const (
	followInterval  = 30 * time.Second
	checkLookupWait = 2 * time.Second
	staleAfter      = 5 * time.Minute // a shorter failure of DNS isn't worth a warning
)

// MediaAddress returns the IP address at which clients on the internet reach this node now. It can change while the server
// runs, and is nil until a name has been resolved. It never waits for DNS.
func (s *Server) MediaAddress() net.IP { return s.mediaHost.known().address() }

func (c *Config) mediaHost() string { return cmp.Or(c.MediaName, c.MediaAddress.String()) }

// followMediaName keeps MediaAddress current, and logs its changes, until ctx ends.
func (s *Server) followMediaName(ctx context.Context) {
	var previous dnsAnswer
	for ctx.Err() == nil {
		answer := s.mediaHost.resolve(ctx, lookupTimeout)
		switch {
		case answer.err != nil && previous.err == nil:
			s.log.Warn("could not resolve --media-address; calls use its last address, if any", "error", answer.err)
		case answer.err == nil && (previous.err != nil || !answer.address().Equal(previous.address())):
			s.log.Info("resolved --media-address", "name", s.cfg.MediaName, "address", answer.address())
		}
		previous = answer
		select {
		case <-time.After(followInterval):
		case <-ctx.Done():
		}
	}
}

// CheckAddress compares the media address with the address of the public URL. usesCDN says that these are expected to differ.
func (s *Server) CheckAddress(ctx context.Context, usesCDN bool) protocol.MediaAddressCheck {
	if len(s.cfg.Command) == 0 || s.cfg.MediaAddress.IsLoopback() {
		return protocol.MediaAddressCheck{}
	}
	var ofURL []net.IP
	if s.cfg.PublicHost != "" {
		if answer := s.publicHost.resolve(ctx, checkLookupWait); answer.err == nil {
			ofURL = answer.addresses
		}
	}
	return s.cfg.compareAddresses(s.mediaHost.resolve(ctx, checkLookupWait), ofURL, usesCDN)
}

func (c *Config) compareAddresses(media dnsAnswer, ofURL []net.IP, usesCDN bool) protocol.MediaAddressCheck {
	check, address := protocol.MediaAddressCheck{Host: c.mediaHost()}, media.address()
	if address != nil {
		check.Address = address.String()
	}
	// With split DNS, the URL has a private address here, which says nothing about the public one.
	if i := slices.IndexFunc(ofURL, func(ip net.IP) bool { return isPublic(ip) && isSameFamily(ip, address) }); i >= 0 {
		check.URLAddress = ofURL[i].String()
	}
	switch {
	case address == nil, media.err != nil && time.Since(media.resolvedAt) > staleAfter:
		check.Warning = protocol.MediaAddressUnresolved
	case !isPublic(address) && (c.MediaName != "" || check.URLAddress != ""):
		check.Warning = protocol.MediaAddressPrivate
	case usesCDN, c.Lease != nil, isOwnAddress(address): // the URL may lead to a proxy or a load balancer
	case check.URLAddress != "" && !slices.ContainsFunc(ofURL, address.Equal):
		check.Warning = protocol.MediaAddressMismatch
	}
	return check
}

// carrierGradeNAT is the range of RFC 6598, which VPNs use too.
var carrierGradeNAT = net.IPNet{IP: net.IP{100, 64, 0, 0}, Mask: net.CIDRMask(10, 32)}

func isPublic(ip net.IP) bool {
	return ip.IsGlobalUnicast() && !ip.IsPrivate() && !carrierGradeNAT.Contains(ip)
}

func isSameFamily(a, b net.IP) bool { return (a.To4() == nil) == (b.To4() == nil) }

func isOwnAddress(ip net.IP) bool { return slices.ContainsFunc(localMediaIPs(ip), ip.Equal) }
