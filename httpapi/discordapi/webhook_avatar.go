package discordapi

import "github.com/rookery-chat/rookery/protocol"

// chooseAvatar makes the picture at a URL the avatar of the message, or returns what must be fetched for that.
func (d *delivery) chooseAvatar(link string) (missing *protocol.AvatarRequest, err error) {
	if link == "" {
		return nil, nil
	}
	file, source, err := d.AvatarOf(d.hook.CommunityID, link)
	switch {
	case err != nil || file.IsZero():
	case source != "":
		missing = &protocol.AvatarRequest{Webhook: d.hook.ID, URL: source, File: file}
	default:
		d.Caller.Webhook.AvatarID = &file
	}
	return missing, err
}

// fetchAvatar doesn't wait. It gives m the avatar that the stored message is about to get.
func (d *delivery) fetchAvatar(request protocol.AvatarRequest, m *protocol.Message) {
	request.In, request.Message = m.Place(), m.ID
	if m.Extra != nil && d.api.cfg.FetchAvatar(request) {
		m.Extra = new(*m.Extra) // the original belongs to an actor
		m.Extra.AvatarID = &request.File
	}
}
