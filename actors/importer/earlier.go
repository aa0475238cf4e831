package importer

import (
	"context"
	"crypto/sha256"
	"io"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

// NamedSource is a Source with keys that are made of names, because its exports lack ids. If a record was renamed on the
// origin, the source must pass on its key of the first import, or everything would be imported a second time.
type NamedSource interface {
	Source
	// FindRenamed is called before any part is read, if the origin was imported before.
	FindRenamed(ctx context.Context, earlier Earlier) error
}

// Earlier says what earlier imports from the same origin have stored, even if it was deleted here since.
type Earlier struct {
	Until time.Time // they have stored nothing that was written later

	// The keys of the records. Those of deleted accounts are missing.
	Users, Communities, Channels []Key

	// CommunityOf returns the community into which a channel was imported, or "" if the channel does not exist here.
	CommunityOf func(channel Key) Key

	// WereImported reports for each trace whether an earlier import has stored it.
	WereImported func(ctx context.Context, traces []Trace) ([]bool, error)

	// Messages returns what is stored under each key.
	Messages func(ctx context.Context, keys []Key) ([]StoredMessage, error)

	// HashText returns the StoredMessage.Text that a message would have.
	HashText func(m Message) TextHash

	// CommunityName returns the name that a community has here, or "" if it does not exist.
	CommunityName func(ctx context.Context, community Key) (string, error)
}

// TextHash is equal for messages with equal texts.
type TextHash [sha256.Size]byte

// StoredMessage is what has become of a message of an earlier import.
type StoredMessage struct {
	WasImported bool
	Exists      bool // false if it was deleted here, or is still in the spool
	IsEdited    bool // here or on the origin
	Text        TextHash
}

// Trace is a message or, if Reaction is not empty, a reaction to that message.
type Trace struct {
	Message  Key
	Reaction Reaction
}

// MatchEarlier lets a NamedSource compare its export with earlier imports. It changes nothing in db, which may be nil.
func MatchEarlier(ctx context.Context, db *persistence.DB, source Source) error {
	named, isNamed := source.(NamedSource)
	if !isNamed || db == nil {
		return nil
	}
	stored, err := importdb.ReadEarlier(ctx, db, source.Origin())
	if err != nil || stored.Until == 0 {
		return err
	}
	w := &recordWriter{source: source}
	return named.FindRenamed(ctx, Earlier{
		Until: stored.Until.Time(),
		Users: toKeys(stored.Users), Communities: toKeys(stored.Communities), Channels: toKeys(stored.Channels),
		CommunityOf: func(channel Key) Key { return Key(stored.CommunityOf[string(channel)]) },
		WereImported: func(ctx context.Context, traces []Trace) ([]bool, error) {
			return importdb.WereImported(ctx, db, w.traceIDs(traces))
		},
		Messages: func(ctx context.Context, keys []Key) ([]StoredMessage, error) { return w.storedMessages(ctx, db, keys) },
		HashText: w.hashText,
		CommunityName: func(ctx context.Context, community Key) (string, error) {
			return importdb.CommunityName(ctx, db, w.idOf("community", community))
		},
	})
}

func (w *recordWriter) hashText(m Message) TextHash {
	sum := sha256.New()
	for _, s := range w.convertMessage(spooled{Message: &m}, importdb.SpooledMessage{}).Spans {
		_, _ = io.WriteString(sum, *s.Text)
	}
	return TextHash(sum.Sum(nil))
}

func (w *recordWriter) storedMessages(ctx context.Context, db *persistence.DB, keys []Key) ([]StoredMessage, error) {
	ids := make([]protocol.AnyID, len(keys))
	for i, key := range keys {
		ids[i] = w.idOf("message", key)
	}
	wereImported, err := importdb.WereImported(ctx, db, ids)
	if err != nil {
		return nil, err
	}
	texts, err := importdb.Texts(ctx, db, ids)
	if err != nil {
		return nil, err
	}
	list := make([]StoredMessage, len(keys))
	for i, t := range texts {
		sum := sha256.New()
		for _, s := range t.Spans {
			_, _ = io.WriteString(sum, s.Text)
		}
		list[i] = StoredMessage{WasImported: wereImported[i], Exists: t.Exists, IsEdited: t.IsEdited, Text: TextHash(sum.Sum(nil))}
	}
	return list, nil
}

func (w *recordWriter) traceIDs(traces []Trace) []protocol.AnyID {
	ids := make([]protocol.AnyID, len(traces))
	for i, t := range traces {
		if t.Reaction == (Reaction{}) {
			ids[i] = w.idOf("message", t.Message)
		} else {
			ids[i] = w.idOf("message_reaction", t.Message, t.Reaction.User, Key(t.Reaction.Emoji))
		}
	}
	return ids
}

func toKeys(texts []string) []Key {
	keys := make([]Key, len(texts))
	for i, text := range texts {
		keys[i] = Key(text)
	}
	return keys
}
