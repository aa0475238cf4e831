package service

import "github.com/rookery-chat/rookery/protocol"

func init() {
	atEdge(protocol.FriendList, (*Service).listFriends)
	atEdge(protocol.FriendRequestList, (*Service).listFriendRequests)
	atEdge(protocol.FriendStatusGet, (*Service).friendStatus)
}

func (s *Service) listFriends(c command[protocol.None]) ([]protocol.Friend, error) {
	return s.cfg.DB.Friends(c, c.Caller.UserID, protocol.MaxFriends)
}

func (s *Service) listFriendRequests(c command[protocol.None]) (protocol.FriendRequests, error) {
	return s.cfg.DB.FriendRequests(c, c.Caller.UserID, protocol.MaxFriends)
}

// friendStatus says whether the caller and another user are friends, or who has sent a friend request to whom.
func (s *Service) friendStatus(c command[protocol.GetFriendStatus]) (status protocol.FriendStatus, err error) {
	friendship, err := s.cfg.DB.FriendshipBetween(c, c.Caller.UserID, c.Req.UserID)
	if err != nil || friendship == nil {
		return status, err
	}
	status.Status, status.FriendshipID = &friendship.Status, &friendship.ID
	if friendship.Status == protocol.FriendPending {
		status.Direction = new("received")
		if friendship.UserAID == c.Caller.UserID { // user A sent the request
			status.Direction = new("sent")
		}
	}
	return status, nil
}
