package service

import "github.com/rookery-chat/rookery/protocol"

func init() {
	atEdge(protocol.NodeList, (*Service).listNodes)
	atEdge(protocol.NodeDrain, (*Service).drainNode)
}

func (s *Service) listNodes(c command[protocol.None]) ([]protocol.ClusterNode, error) {
	return s.cfg.Nodes.list(c), nil
}

func (s *Service) drainNode(c command[protocol.DrainNode]) (protocol.Success, error) {
	return protocol.Success{Success: true}, s.cfg.Nodes.drain(c, c.Req.ID) // moves its actors and clients to other nodes
}
