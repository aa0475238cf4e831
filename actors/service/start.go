package service

import (
	"slices"
	"sync"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

func init() {
	afterActorUntyped(protocol.StartGet, (*Service).completeFirstScreen)
}

// completeFirstScreen completes the user actor's data for a client's first screen (protocol.Start). It makes the unread counts
// include unstored messages. Then it adds the users in each voice call, and the server's time and version.
func (s *Service) completeFirstScreen(c anyCommand, reply any) (any, error) {
	start, err := cluster.ReplyAs[protocol.Start](s.recountIfUnstored(c, reply))
	if err != nil {
		return nil, err
	}
	var asks sync.WaitGroup
	for i := range start.Calls {
		asks.Go(func() {
			defer panics.Log(s.cfg.Log, "list the users of a call")
			call := &start.Calls[i]
			place, _ := protocol.PlaceOf(call.ChannelID, call.DirectMessageGroupID) // a call has one of the two ids
			answer, _ := s.cfg.Cluster.Ask(c, string(protocol.KindVoiceRoom), place.ID().String(), &protocol.AskVoice{})
			if view, ok := answer.(*protocol.VoiceView); ok { // otherwise the call is omitted below
				call.Users = view.Users
				if view.Ring != nil && !slices.Contains(view.Ring.Responded, c.By().UserID) {
					call.RingingSince = &view.Ring.Since
				}
			}
		})
	}
	asks.Wait()
	// Omit calls that have ended or whose actor did not answer. If such a call is running, its next event informs the client.
	start.Calls = slices.DeleteFunc(start.Calls, func(call protocol.StartCall) bool { return len(call.Users) == 0 })
	start.OmitKnown(c.AnyCommand.(*protocol.Command[protocol.GetStart]).Req)
	start.ServerTime, start.Version = now(), s.cfg.Version
	if caller := c.By(); caller.LacksFactor {
		start.NeedsFactor, err = s.cfg.DB.HasPrivilegedRole(c, caller.UserID)
	}
	return start, err
}
