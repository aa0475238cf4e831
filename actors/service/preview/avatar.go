package preview

import (
	"context"
	"errors"
	"time"

	"github.com/rookery-chat/rookery/actors/dispatch"
	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
)

const avatarWidth = 320

var errAvatarQuota = errors.New("the webhook may store no more images")

// RequestAvatar reports whether it has queued the request. It never blocks.
func (s *Service) RequestAvatar(r protocol.AvatarRequest) bool {
	if !rules.IsFetchable(rules.EscapeURL(r.URL)) || !s.avatarsByWebhook.spend(r.Webhook, 1, time.Now()) {
		return false
	}
	select {
	case s.avatarQueue <- job{in: r.In, message: r.Message, author: protocol.UserID(r.Webhook), link: r.URL, avatar: r.File}:
		return true
	default:
		return false
	}
}

func (s *Service) addAvatar(ctx context.Context, j job, found *result) error {
	if found.image == nil || found.title != "" {
		return errImage
	}
	// The messages of a burst were all sent before the file existed.
	_, err, _ := s.storingAvatars.Do(j.avatar.String(), func() (any, error) { return nil, s.storeAvatar(ctx, j, found.image) })
	if err == nil {
		_, err = dispatch.AskPlace(ctx, s.cfg.Cluster, j.in, &protocol.PreviewsFetched{Message: j.message, Avatar: &j.avatar})
	}
	return err
}

func (s *Service) storeAvatar(ctx context.Context, j job, img *image) error {
	if stored, err := s.cfg.DB.FileSummary(ctx, j.avatar); err != nil || !stored.ID.IsZero() {
		return err
	}
	img, err := s.fetcher.scaledDown(img, avatarWidth)
	if err != nil {
		return err
	}
	if !s.bytesByAuthor.spend(j.author, len(img.content), time.Now()) {
		return errAvatarQuota
	}
	file, path, err := s.write(ctx, img)
	if err != nil {
		return err
	}
	file.ID = j.avatar
	if exists, err := s.cfg.DB.StoreFetchedAvatar(ctx, protocol.WebhookID(j.author), file, path); err != nil || exists {
		return err
	}
	return errAvatarQuota
}
