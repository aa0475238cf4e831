package service

import (
	"cmp"
	"context"
	"strings"

	"github.com/rookery-chat/rookery/actors/service/sso"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	atEdge(protocol.SSOSettingsGet, (*Service).ssoSettings)
	atEdge(protocol.SSOProviderCheck, (*Service).checkSSOProvider)
	beforeActor(protocol.SSOProviderSave, (*Service).prepareSSOProvider)
}

const clientSecretPurpose = "sso client secret"

func (s *Service) ssoSettings(c command[protocol.None]) (protocol.SSOSettings, error) {
	settings, err := s.cfg.DB.SSOSettings(c)
	settings.RedirectPrefix = s.redirectPrefix(c)
	return settings, err
}

// redirectPrefix can rely on the origin of the request, because providers accept only registered redirect URIs.
func (s *Service) redirectPrefix(ctx context.Context) string {
	return strings.TrimSuffix(cmp.Or(s.cfg.PublicURL, protocol.PeerOf(ctx).Origin), "/") + protocol.SSOCallbackPath
}

func (s *Service) checkSSOProvider(c command[protocol.CheckSSOProvider]) (protocol.SSOCheck, error) {
	provider, err := s.withClientSecret(s.cfg.DB.SSOProviderBySlug(c, c.Req.Slug))
	if err != nil {
		return protocol.SSOCheck{}, err
	}
	return s.sso.Check(c, provider, s.redirectPrefix(c)+provider.Slug), nil
}

// prepareSSOProvider encrypts the client secret, so that no actor gets it.
func (s *Service) prepareSSOProvider(c command[protocol.SaveSSOProvider]) (err error) {
	if c.Invalid != nil { // the dispatcher has refused everyone but instance owners
		return c.Invalid
	}
	c.Req.Issuer = s.sso.IssuerOf(c, c.Req.Issuer)
	if err := sso.Normalize(&c.Req); err != nil {
		return err
	}
	if secret := protocol.ValueOr(c.Req.ClientSecret, ""); secret != "" {
		c.Req.EncryptedSecret, err = s.cfg.DB.Encrypt(clientSecretPurpose, c.Req.Slug, []byte(secret))
	}
	c.Req.ReplacesSecret, c.Req.ClientSecret = c.Req.ClientSecret != nil, nil
	return err
}

// withClientSecret decrypts the result of a read.
func (s *Service) withClientSecret(row persistence.SSOProviderRow, err error) (sso.Provider, error) {
	var secret []byte
	if err == nil && len(row.EncryptedSecret) > 0 {
		secret, err = s.cfg.DB.Decrypt(clientSecretPurpose, row.Slug, row.EncryptedSecret)
	}
	return sso.Provider{SSOProvider: row.SSOProvider, ClientSecret: string(secret)}, err
}
