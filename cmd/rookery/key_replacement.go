package main

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// keyCheckInterval is how often a node looks for keys that are exposed, or whose replacement it has missed.
const keyCheckInterval = 2 * time.Second

// keyring has the secrets that this node uses now.
type keyring struct {
	current atomic.Pointer[secrets]

	loading sync.Mutex
	id      string // persistence.KeyState.ID; empty until the first reloadKeys
}

func (k *keyring) linkKey() []byte     { return k.current.Load().linkKey }
func (k *keyring) webhookKey() []byte  { return webhookKey(k.current.Load().Access) }
func (k *keyring) botVoiceKey() []byte { return deriveKey(k.current.Load().Access, "bot voice tokens") }

// watchKeys covers what no request does: an upgrade, an owner who deletes their own account, and lost messages.
func (s *server) watchKeys(ctx context.Context) {
	if err := s.checkKeys(ctx); err != nil && ctx.Err() == nil && !persistence.IsUnreachable(err) {
		s.log.Warn("the server's keys could not be checked or replaced; this is retried", "error", err)
	}
}

// checkKeys replaces the keys if a former owner has them.
func (s *server) checkKeys(ctx context.Context) error {
	state, err := s.reloadKeys(ctx)
	if err != nil || !state.IsExposed || !s.node.IsServing() {
		return err
	}
	ctx = persistence.WithAudit(ctx, &protocol.AuditRecord{Kind: protocol.BackupReplaceKeys.Name, Source: protocol.AuditByServer})
	err = s.replaceKeys(ctx, persistence.KeyReplacement{ID: state.ID})
	if protocol.HasCode(err, protocol.CodeConflict) { // another check was faster
		return s.nodeDirectory.ReloadKeys(ctx)
	}
	return err
}

// replaceKeys returns when all nodes use new keys.
func (s *server) replaceKeys(ctx context.Context, r persistence.KeyReplacement) error {
	r.AccessSetting = s.cfg.jwtSecret
	r.WebhookHash = func(accessSecret string, salt []byte) []byte {
		return protocol.HashWebhookToken(protocol.DeriveWebhookToken(webhookKey(accessSecret), salt))
	}
	if err := s.db.ReplaceKeys(ctx, r); err != nil {
		return err
	}
	return s.nodeDirectory.ReloadKeys(ctx)
}

// reloadKeys makes this node use the stored keys, if they have been replaced.
func (s *server) reloadKeys(ctx context.Context) (persistence.KeyState, error) {
	s.keys.loading.Lock()
	defer s.keys.loading.Unlock()
	state, err := s.db.KeyState(ctx) // first, so that the next call notices a replacement during this one
	if err != nil || state.ID == s.keys.id {
		return state, err
	}
	old := s.keys.current.Load()
	keys := *old
	if err := keys.agree(ctx, s.cfg, s.db); err != nil {
		return state, err
	}
	s.keys.id = state.ID
	if keys.salts == old.salts {
		return state, nil
	}
	s.keys.current.Store(&keys)
	s.authenticator.ReplaceAccessSecret(keys.accessKey())
	s.relay.Reset()                                                          // a socket checks its token only when it connects
	if _, secret := s.media.OwnServer().Credentials(); secret == old.Voice { // and not the operator's
		s.media.OwnServer().ReplaceSecret(keys.Voice)
	}
	if err := s.node.ReplaceSecret(keys.clusterKey()); err != nil {
		return state, err
	}
	s.log.Info("the server's keys were replaced; clients reconnect")
	return state, keys.save(s.cfg)
}
