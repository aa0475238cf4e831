package conversation

import (
	"encoding/json"
	"slices"

	"github.com/hashicorp/golang-lru/v2/simplelru"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	maxNotRecent = 64   // messages in State.notRecent
	maxLastSent  = 8192 // users in State.lastSent, each with the time of their last message that slow mode counts
)

// State is one conversation in memory.
type State struct {
	place   protocol.Place
	channel *protocol.ChannelID // channel and group repeat place for messages and events; one of them is nil
	group   *protocol.GroupID
	rules   Rules

	fetchPreviews func(protocol.PreviewRequest) // see turn.Env

	// Messages.
	recent    recentMessages
	notRecent []*entry                      // thread replies, and old messages that a request has loaded; in the order of loading
	byID      map[protocol.MessageID]*entry // recent and notRecent
	lastSeq   int64                         // the highest seq assigned so far
	changes   changeLog                     // the latest changes, for clients that reconnect
	polls     *tallyCache                   // the polls that were used last, with their votes

	// The first page of the history, cached until a recent message changes.
	firstPage   *protocol.PageGrant
	sharedPage  []byte            // see protocol.CompressedPage
	sharedUsers []protocol.UserID // of sharedPage

	lastLoadedSentAt protocol.Instant // of the newest message of earlier activations

	// Users.
	recentSends     recentSends                                       // to recognize repeated requests
	lastSent        *simplelru.LRU[protocol.UserID, protocol.Instant] // for slow mode, which may be turned on at any time
	typing          map[protocol.UserID]typingState
	pendingReceipts map[protocol.UserID]protocol.ReadPosition  // not stored yet; sending a message sets one
	pendingReads    map[protocol.UserID]persistence.ReceiptRow // not stored yet; MarkRead sets one. nil while empty
	notified        notifiedSeqs
	notifiedSenders []protocol.UserID // those in pendingReceipts who may have unread notifications

	listeners      *persistence.ChannelListeners // nil: unknown
	listenersUntil protocol.Instant

	lastUpload map[protocol.MessageID]protocol.Instant // time of the latest upload, for messages that expect more files

	removedCopies []protocol.MessageID      // the latest that AutoMod has asked to remove
	throttled     map[throttleKey]publisher // the running intervals; nil: nothing has changed in it

	queues  map[queueKey][]chan struct{} // requests that wait for Postgres, by message or author; no queue is empty
	storage storage                      // reads from Postgres what is not in memory
	// Messages deleted while a load was running. The load may still return them or their replies, which must be ignored.
	deletedDuringLoad map[protocol.MessageID]struct{}
	erasures          erasures // counts the messages that a background job deletes, to limit their events

	lastRestore chan struct{} // closed when the latest batch from the trash has ended; nil: there was none
}

// entry is a message in memory. Never change msg or reactions in place: replies, rows and events point to them.
type entry struct {
	msg           *protocol.Message
	reactions     []protocol.Reacted // one per user and emoji, oldest first; msg groups them by emoji
	reactionIndex reactionIndex      // nil until it is needed
	cachedPayload []byte             // result of payload; nil until it is needed
	everNamed     []protocol.UserID  // by any version; nil if it is unedited, or was edited before it was loaded
	isRecent      bool               // in State.recent, otherwise in State.notRecent
}

// payloadStart is the beginning of an event's payload. The JSON of the message and a closing brace follow it.
const payloadStart = `{"message":`

// payload returns the payload of the events newMessage, newDirectMessage and updateMessage.
func (e *entry) payload() []byte {
	if e.cachedPayload == nil {
		b := append(make([]byte, 0, 1024), payloadStart...)
		e.cachedPayload = append(e.msg.AppendJSON(b), '}')
	}
	return e.cachedPayload
}

func (e *entry) encoded() []byte {
	payload := e.payload()
	return payload[len(payloadStart) : len(payload)-len("}")] // the JSON of the message alone
}

// encode returns a value as JSON. It panics for types that JSON cannot represent.
func encode(v any) []byte {
	text, err := json.Marshal(v)
	if err != nil {
		panic("conversation: " + err.Error())
	}
	return text
}

func newState(place protocol.Place, rules Rules, stored *persistence.Log, st storage) *State {
	lastSent, _ := simplelru.NewLRU[protocol.UserID, protocol.Instant](maxLastSent, nil /* onEvict */) // never fails
	s := &State{
		place: place, channel: place.Channel.Ptr(), group: place.Group.Ptr(), rules: rules, lastSeq: stored.LastSeq, storage: st,
		byID:              map[protocol.MessageID]*entry{},
		lastSent:          lastSent,
		typing:            map[protocol.UserID]typingState{},
		lastUpload:        map[protocol.MessageID]protocol.Instant{},
		throttled:         map[throttleKey]publisher{},
		polls:             newTallyCache(),
		queues:            map[queueKey][]chan struct{}{},
		deletedDuringLoad: map[protocol.MessageID]struct{}{},
		recentSends:       newRecentSends(),
		pendingReceipts:   map[protocol.UserID]protocol.ReadPosition{},
		notified:          notifiedSeqs{ofEveryone: stored.LastSeq},
	}
	for _, m := range stored.Messages { // m is a copy: a pointer into the list would keep the whole list in memory
		s.addEntry(&entry{msg: &m.Message, reactions: m.UserReactions})
		s.lastLoadedSentAt = m.SentAt
	}
	if stored.HasOlderMessages && len(stored.Messages) > 0 {
		s.recent.evictedSeq = stored.Messages[0].Seq - 1 // treat older messages as if they had been dropped from recent
	}
	// Thread replies are not loaded, so any missing seq may be a reply: with lastSeq 9 and the loaded seqs 5, 8 and 9,
	// the highest missing seq is 7. A client that reconnects with a seq below 7 must fetch everything again.
	highestMissingSeq := s.lastSeq
	for i := len(stored.Messages) - 1; i >= 0 && stored.Messages[i].Seq == highestMissingSeq; i-- {
		highestMissingSeq--
	}
	s.changes.evictedReplySeq = highestMissingSeq
	for _, sent := range stored.RecentSends {
		s.recentSends.add(sentMessage{id: sent.ID, author: sent.Author, nonce: sent.Nonce, at: sent.SentAt})
		s.lastLoadedSentAt = max(s.lastLoadedSentAt, sent.SentAt) // includes thread replies
	}
	for _, last := range stored.LastSends {
		s.lastSent.Add(last.User, last.At)
	}
	return s
}

// addEntry adds a message that is newer than all others.
func (s *State) addEntry(e *entry) {
	if e.msg.ParentMessageID != nil {
		s.addNotRecent(e)
		return
	}
	s.byID[e.msg.ID] = e
	e.isRecent = true
	if evicted := s.recent.add(e); evicted != nil {
		evicted.isRecent = false
		delete(s.byID, evicted.msg.ID)
	}
	s.dropFirstPages()
}

func (s *State) dropFirstPages() { s.firstPage, s.sharedPage = nil, nil }

func (s *State) addNotRecent(e *entry) {
	s.byID[e.msg.ID] = e
	if s.notRecent = append(s.notRecent, e); len(s.notRecent) > maxNotRecent {
		delete(s.byID, s.notRecent[0].msg.ID)
		s.notRecent = slices.Delete(s.notRecent, 0, 1)
	}
}

func (s *State) replaceMessage(e *entry, m *protocol.Message, reactions []protocol.Reacted) {
	if e.isRecent {
		s.dropFirstPages()
	}
	old := e.msg
	if e.reactionIndex != nil && (len(reactions) != len(e.reactions) || &reactions[0] != &e.reactions[0]) {
		e.reactionIndex = nil
	}
	e.msg, e.reactions, e.cachedPayload = m, reactions, nil
	s.storage.pageCache.Changed(m.Seq) // drops the cached pages from Postgres that contain or quote the message
	s.updateQuotes(old, m)
}

func (s *State) removeEntry(id protocol.MessageID) {
	e := s.byID[id]
	if e == nil {
		return
	}
	delete(s.byID, id)
	delete(s.lastUpload, id)
	delete(s.throttled, throttleKey{id, throttledReactions})
	delete(s.throttled, throttleKey{id, throttledReactionCounts})
	s.storage.pageCache.Changed(e.msg.Seq)
	if e.isRecent {
		s.recent.remove(e)
		s.dropFirstPages()
		return
	}
	s.notRecent = slices.DeleteFunc(s.notRecent, func(other *entry) bool { return other == e })
}

// topic identifies this conversation, and the sockets that receive its events.
func (s *State) topic() protocol.Topic { return s.place.Topic() }

// recordEvent is like toStream, and adds the event to the change log for clients that reconnect.
// Events about new messages other than thread replies need no recording, because State.recent has those messages.
func (s *State) recordEvent(t turn.Turn, e protocol.Event) protocol.Event {
	s.changes.add(change{name: e.Name, payload: e.Payload, afterSeq: s.lastSeq, at: t.Now})
	return s.toStream(t, e)
}

// toStream addresses an event to the readers of the conversation, with the rev of the newest change.
func (s *State) toStream(t turn.Turn, e protocol.Event) protocol.Event {
	e.Stream, e.Epoch, e.Rev = s.topic(), t.Lease.Epoch, s.changes.mark.Rev
	return e.To(s.topic())
}

func (s *State) newMessageEvent() protocol.EventType[protocol.NewMessage] {
	if s.place.Kind() == protocol.KindDM {
		return protocol.EventNewDirectMessage
	}
	return protocol.EventNewMessage
}
