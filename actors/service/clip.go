package service

import (
	"context"

	"github.com/rookery-chat/rookery/actors/dispatch"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	atEdge(protocol.ClipList, (*Service).ownClips)
	atEdge(protocol.ClipListOf, (*Service).publicClipsOf)
	atEdge(protocol.ClipUpdate, (*Service).updateClip)
	atEdge(protocol.ClipDelete, (*Service).deleteClip)
	atEdge(protocol.ClipShare, (*Service).shareClip)
}

func (s *Service) ownClips(c command[protocol.ListClips]) ([]protocol.Clip, error) {
	return readPage(c.Req.ContinuationToken, func(after protocol.AnyID) ([]protocol.Clip, error) {
		return s.cfg.DB.Clips(c, c.Caller.UserID, c.Caller.UserID, false /* publicOnly */, after)
	})
}

func (s *Service) publicClipsOf(c command[protocol.ListUserClips]) ([]protocol.Clip, error) {
	return readPage(c.Req.ContinuationToken, func(after protocol.AnyID) ([]protocol.Clip, error) {
		return s.cfg.DB.Clips(c, c.Caller.UserID, c.Req.UserID, true /* publicOnly */, after)
	})
}

func (s *Service) updateClip(c command[protocol.UpdateClip]) (protocol.Clip, error) {
	return s.cfg.DB.UpdateClip(c, c.Req.ID, c.Caller.UserID, c.Req.IsPublic, c.Req.Name)
}

// deleteClip deletes a clip and removes it from the messages that show it.
func (s *Service) deleteClip(c command[protocol.DeleteClip]) (protocol.Success, error) {
	file, err := s.cfg.DB.DeleteClip(c, c.Req.ID, c.Caller.UserID, now())
	if err == nil {
		s.fileDeletions.Publish(c, file)
	}
	return protocol.Success{Success: true}, err
}

// shareClip posts a clip from the caller's library in a channel or group. First it checks that the clip exists.
func (s *Service) shareClip(c command[protocol.ShareClip]) (shared protocol.ClipShared, err error) {
	place, err := protocol.ClipPlace(c.Req.Destination, c.Req.ChannelID, c.Req.GroupID)
	if err != nil {
		return shared, err
	}
	if _, err := s.cfg.DB.Clip(c, c.Req.ID, c.Caller.UserID); err != nil {
		return shared, err
	}
	message, err := s.postClip(c, c.Caller, place, c.Req.ID, c.Req.Caption)
	return protocol.ClipShared{MessageID: message, ClipID: c.Req.ID, Destination: c.Req.Destination}, err
}

// postClip asks the actor of a place to send a message with a clip, and returns the message id. The actor checks the permission.
func (s *Service) postClip(ctx context.Context, caller protocol.Caller, place protocol.Place,
	clip protocol.AnyID, caption *string) (protocol.MessageID, error) {
	posted, err := cluster.ReplyAs[protocol.ClipPosted](dispatch.AskPlace(ctx, s.cfg.Cluster, place, &protocol.PostClip{
		User: caller.UserID, Owner: caller.Owner, Clip: clip, Caption: caption,
		Message: protocol.NewID[protocol.MessageID](), // lets the actor recognize a repeated request
	}))
	if err != nil {
		return protocol.MessageID{}, err
	}
	return posted.Message, nil
}
