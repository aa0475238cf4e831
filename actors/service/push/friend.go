package push

import (
	"context"
	"errors"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/locales"
)

// Friendship notifies the recipient of a pending friend request, or removes one from their phones that is no longer pending.
// Like Ring, it returns immediately and does not retry.
func (s *Sender) Friendship(id protocol.FriendshipID) {
	s.sendInBackground(&s.reporting, "a friend request", reportTimeout, func(ctx context.Context) error {
		sendErr := s.sendFriendRequest(ctx, id)
		ended, err := s.cfg.DB.TakeEndedRequestPushes(ctx, id) // also after sending, since it may have ended meanwhile
		return errors.Join(sendErr, err, s.sendClears(ctx, ended))
	})
}

func (s *Sender) sendFriendRequest(ctx context.Context, id protocol.FriendshipID) error {
	recipients, err := s.cfg.DB.FriendRequestRecipients(ctx, id)
	if err != nil || len(recipients) == 0 {
		return err
	}
	first := &recipients[0] // all belong to one user
	pair := [2]protocol.UserID{first.Sender.ID, first.Subscription.UserID}
	if _, isRecent := s.requested.Get(pair); isRecent {
		return nil
	}
	if doNotDisturb(&first.Recipient, time.Now()) || s.isActive(ctx, first.Subscription.UserID) {
		return nil
	}
	s.requested.Add(pair, struct{}{})
	for i := range recipients {
		err = errors.Join(err, s.sendFriendRequestTo(ctx, id, &recipients[i]))
	}
	return err
}

func (s *Sender) sendFriendRequestTo(ctx context.Context, id protocol.FriendshipID, to *persistence.FriendRequestRecipient) error {
	words := locales.Match(to.Language).Push()
	name := nameOf(words, to.Sender.Username, to.Sender.DisplayName)
	data := appData("FRIEND_REQUEST")
	data["friendshipId"], data["sentAt"] = id, int64(to.SentAt)
	data["senderId"], data["senderName"], data["senderAvatarFileId"] = to.Sender.ID, name, to.Sender.AvatarID
	accepted, err := s.send(ctx, &to.Subscription, payload{
		Title: name, Body: words.FriendRequest(), Data: data, topic: hashTopic(to.Subscription.ID, protocol.AnyID(id)),
		Tag: "friend-request:" + id.String(), // by which Semaphore Chat's web client closes it
	})
	if !accepted || !to.Subscription.IsAndroidApp() {
		return err
	}
	return s.cfg.DB.StoreShownPush(ctx, persistence.ShownPush{
		Subscription: to.Subscription.ID, Subject: protocol.AnyID(id), Kind: persistence.ShownFriendRequest, SentAt: to.SentAt,
	})
}
