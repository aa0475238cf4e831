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

// completeFirstScreen completes the user actor's data for a client's first screen (protocol.Start). It adds the users in each
// voice call, the replies of other operations, and the server's time and version.
func (s *Service) completeFirstScreen(c anyCommand, reply any) (any, error) {
	start, err := cluster.ReplyAs[protocol.Start](reply, nil)
	if err != nil {
		return nil, err
	}
	var asks sync.WaitGroup
	if start.Screen != nil {
		s.completeScreen(c, start.Screen, &asks)
	}
	for i := range start.Calls {
		asks.Go(func() {
			defer panics.Log(s.cfg.Log, "list the users of a call")
			call := &start.Calls[i]
			place, _ := protocol.PlaceOf(call.ChannelID, call.DirectMessageGroupID) // a call has one of the two ids
			answer, _ := s.cfg.Cluster.Ask(c, string(protocol.KindVoiceRoom), place.ID().String(), &protocol.AskVoice{})
			if view, ok := answer.(*protocol.VoiceView); ok { // otherwise the call is omitted below
				call.Users = view.Users
				if view.Ring != nil && !slices.Contains(view.Ring.Responded, c.Parts().Caller.UserID) {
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
	start.IsApplicant = c.Parts().Caller.Applicant
	if caller := c.Parts().Caller; caller.LacksFactor {
		start.NeedsFactor, err = s.cfg.DB.HasPrivilegedRole(c, caller.UserID)
	}
	return start, err
}

// completeScreen runs the operations themselves, with their permission checks. Their actors answer from memory.
func (s *Service) completeScreen(c anyCommand, screen *protocol.Screen, asks *sync.WaitGroup) {
	shown := c.AnyCommand.(*protocol.Command[protocol.GetStart]).Req.CommunityID
	in := protocol.Input{Path: map[string]string{"communityId": shown, "userId": c.Parts().Caller.UserID.String()}}
	run := func(op *protocol.Operation) any {
		reply, _ := s.dispatcher.Do(c, op, c.Parts().Caller, in) // a client that misses the reply asks for it, and gets the error
		return reply
	}
	asks.Go(func() { screen.Instance, _ = run(&protocol.InstancePublic.Operation).(*protocol.PublicSettings) })
	id, err := protocol.ParseID[protocol.CommunityID](shown)
	if err != nil {
		return
	}
	screen.CommunityID = &id
	asks.Go(func() { screen.Roles, _ = run(&protocol.RoleSummaries.Operation).(*[]protocol.RoleSummary) })
	asks.Go(func() { screen.Nicknames, _ = run(&protocol.NicknameList.Operation).(*protocol.Nicknames) })
	asks.Go(func() {
		screen.Permissions, _ = run(&protocol.PermissionMine.Operation).(*protocol.CommunityPermissions)
	})
	asks.Go(func() { screen.Timeout, _ = run(&protocol.ModerationTimeoutStatus.Operation).(*protocol.TimeoutStatus) })
}
