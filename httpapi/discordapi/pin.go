package discordapi

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/discord/translate"
)

func init() {
	register(
		route{method: "GET", path: "/channels/{channel}/pins", handle: listPinnedMessages},
		route{method: "PUT", path: "/channels/{channel}/pins/{message}", handle: pinMessage},
		route{method: "DELETE", path: "/channels/{channel}/pins/{message}", handle: unpinMessage},
		route{method: "GET", path: "/channels/{channel}/messages/pins", handle: listPins},
		route{method: "PUT", path: "/channels/{channel}/messages/pins/{message}", handle: pinMessage},
		route{method: "DELETE", path: "/channels/{channel}/messages/pins/{message}", handle: unpinMessage},
	)
}

const (
	pinsPerPage  = 50
	maxPinsPages = 5 // of pin.list
)

// queryTime parses a time in the query. It returns 0 if that is absent.
func (r *request) queryTime(name string) (protocol.Instant, error) {
	var t discord.Time
	text := r.query(name)
	if strings.Contains(text, "T") {
		text = strings.Replace(text, " ", "+", 1) // the sign of an offset that was not escaped
	}
	if err := t.UnmarshalJSON([]byte(strconv.Quote(text))); err != nil {
		return 0, discord.Invalid(name, err.Error())
	}
	return protocol.Instant(t), nil
}

// pins returns the pinned messages of {channel}, the one that was pinned last first.
func (r *request) pins() (pinned []protocol.Message, err error) {
	c, err := r.conversation()
	if err != nil || c.Place.Kind() == protocol.KindDM {
		return nil, err
	}
	if c.Place.IsZero() {
		return nil, discord.ErrChannelType
	}
	fields := c.Fields()
	for range maxPinsPages {
		page, err := translate.Do[[]protocol.PinnedMessage](r.View, protocol.PinList, fields)
		if err != nil {
			return nil, err
		}
		for i := range page {
			m := &page[i].Message
			if protocol.ValueOr(m.ParentMessageID, protocol.MessageID{}) == c.Parent || c.InForum && m.ID == c.Parent {
				pinned = append(pinned, *m)
			}
			fields["continuationToken"] = m.ID
		}
		if len(page) < protocol.ModerationPageSize {
			break
		}
	}
	slices.Reverse(pinned)
	return pinned, nil
}

func listPinnedMessages(r *request) (any, error) {
	pinned, err := r.pins()
	if err != nil {
		return nil, err
	}
	return r.Messages(pinned[:min(len(pinned), pinsPerPage)]...)
}

func listPins(r *request) (any, error) {
	limit, errLimit := r.pageSize(pinsPerPage, pinsPerPage)
	before, errBefore := r.queryTime("before")
	pinned, err := r.pins()
	if err := cmp.Or(errLimit, errBefore, err); err != nil {
		return nil, err
	}
	pinned = slices.DeleteFunc(pinned, func(m protocol.Message) bool { return before != 0 && protocol.ValueOr(m.PinnedAt, 0) >= before })
	messages, err := r.Messages(pinned[:min(len(pinned), limit)]...)
	items := make([]translate.Fields, len(messages))
	for i := range messages {
		items[i] = translate.Fields{"message": messages[i], "pinned_at": discord.Time(protocol.ValueOr(pinned[i].PinnedAt, pinned[i].SentAt))}
	}
	return translate.Fields{"items": items, "has_more": len(pinned) > limit}, err
}

func pinMessage(r *request) (any, error)   { return nil, r.pinNamedMessage(true) }
func unpinMessage(r *request) (any, error) { return nil, r.pinNamedMessage(false) }

func (r *request) pinNamedMessage(isPinned bool) error {
	_, m, err := r.message()
	if err != nil {
		return err
	}
	return r.setPinned(m.ID, isPinned, true /* announces */)
}

func (r *request) setPinned(id protocol.MessageID, isPinned, announces bool) error {
	fields := translate.Fields{"messageId": id, "reason": r.reason()}
	if isPinned {
		fields["announce"] = announces
		return unless(protocol.ReasonAlreadyPinned, do(r, protocol.MessagePin, fields))
	}
	return unless(protocol.ReasonNotPinned, do(r, protocol.MessageUnpin, fields))
}
