package service

import "github.com/rookery-chat/rookery/protocol"

func init() {
	atEdge(protocol.UserApprove, (*Service).approveUser)
}

func (s *Service) approveUser(c command[protocol.ApproveUser]) (protocol.Success, error) {
	return protocol.Success{Success: true}, s.cfg.DB.EndProbation(c, c.Req.ID)
}
