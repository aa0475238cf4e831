package service

import "github.com/rookery-chat/rookery/protocol"

func init() {
	afterActorUntyped(protocol.PollCreate, (*Service).loadResentMessage)
	afterActor(protocol.PollVoters, (*Service).listVoters)
}

func (s *Service) listVoters(c command[protocol.ListVoters], _ *protocol.TimedGrant) (protocol.VoterPage, error) {
	limit := max(1, min(c.Req.Limit, protocol.MaxPage))
	voters, err := readPage(c.Req.ContinuationToken, func(after protocol.UserID) ([]protocol.Author, error) {
		return s.cfg.DB.Voters(c, c.Req.MessageID, c.Req.Answer, after, limit+1) // one more shows that there is a next page
	})
	if len(voters) > limit {
		return protocol.VoterPage{Voters: voters[:limit], ContinuationToken: voters[limit-1].ID.String()}, err
	}
	return protocol.VoterPage{Voters: append([]protocol.Author{}, voters...)}, err
}
