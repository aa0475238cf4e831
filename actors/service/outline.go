package service

import "github.com/rookery-chat/rookery/protocol"

func init() { afterActor(protocol.MemberDescribe, (*Service).describeMembers) }

func (s *Service) describeMembers(c command[protocol.DescribeMembers], grant *protocol.TimedGrant) ([]protocol.MemberDetails, error) {
	return s.cfg.DB.DescribeMembers(c, c.Req, grant.Now)
}
