package service

import "github.com/rookery-chat/rookery/protocol"

func init() {
	afterActor(protocol.InstancePublic, (*Service).addNodeSettings)
}

// addNodeSettings adds what the instance actor can't know: what the node that the client is connected to offers.
func (s *Service) addNodeSettings(_ command[protocol.GetPublicSettings], stored *protocol.PublicSettings) (protocol.PublicSettings, error) {
	settings := *stored
	settings.APILevel = protocol.SemaphoreAPILevel
	settings.AttachmentTypeCaps = protocol.AttachmentCapsUnder(stored.MaxFileSizeBytes)
	settings.MaxMessageLength = protocol.MaxMessageText
	settings.DesktopBrowserLogin = s.cfg.HasWebClient
	settings.AppBrowserLogin = s.cfg.HasWebClient
	settings.GIFSearchEnabled = s.cfg.SearchGIFs != nil
	settings.PasswordResetEnabled = s.cfg.Email.IsEnabled()
	return settings, nil
}
