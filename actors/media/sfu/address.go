package sfu

import "net"

// MediaAddress returns the IP address at which clients on the internet reach this node now. It can change while the server
// runs, and is nil until a name has been resolved. It never waits for DNS.
func (s *Server) MediaAddress() net.IP { return s.cfg.MediaAddress }
