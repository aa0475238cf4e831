package importer

import (
	"context"
	"math"
	"strconv"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

const maxTopic = 1024 // characters

// Names in the report for the settings of channels.
const (
	kindTopic           Kind = "topics"
	kindChannelCategory Kind = "channels in categories"
	kindArchived        Kind = "archived channels"
)

func (w *recordWriter) addCategory(location string, c Category) {
	var changes []string
	name := cleanName(c.Name, maxName, "Category", &changes)
	w.addRow(importdb.Categories, location, KindCategory, c.Key, w.idOf("category", c.Key), changes,
		name, w.optionalID("community", c.Community), w.timeOrImportStart(time.Time{} /* unknown */))
	if c.Details != nil {
		w.mirrorCategory(c)
	}
}

func (w *recordWriter) addChannel(location string, c Channel) {
	var changes []string
	channelType := protocol.ChannelText
	if c.Voice {
		channelType = protocol.ChannelVoice
	}
	name := cleanName(c.Name, maxName, "channel", &changes)
	position, createdAt := min(max(c.Position, 0), math.MaxInt32), w.creationTime(c.CreatedAt, &changes)
	w.addRow(importdb.CategorizedChannels, location, KindChannel, c.Key, w.idOf("channel", c.Key), changes,
		name, w.optionalID("community", c.Community), createdAt, &channelType,
		new(strconv.Itoa(position)), new("0") /* slow mode */, new(strconv.FormatBool(c.Private)), w.optionalID("category", c.Category))
	w.queueUpdate(importdb.Reservation{Channel: w.idOf("channel", c.Key)})
	w.addChannelSettings(location, c)
	if c.Details != nil {
		w.mirrorChannel(c)
	}
	if !c.Private {
		return
	}
	for _, owner := range w.defaults.Owners { // even owners can read the files of a private channel only as its members
		w.addChannelMember(location, c.Key, protocol.AnyID(owner))
	}
}

func (w *recordWriter) addChannelSettings(location string, c Channel) {
	id := w.idOf("channel", c.Key)
	var changes []string
	if topic := optionalText("text", strings.TrimSpace(c.Topic), maxTopic, &changes); topic != nil {
		w.addSetting(importdb.Topics, location, kindTopic, id, changes, topic)
	}
	if c.Category != "" && c.Details == nil {
		w.addSetting(importdb.ChannelCategories, location, kindChannelCategory, id, nil /* changes */, w.optionalID("category", c.Category))
	}
	if c.Archived {
		w.addSetting(importdb.ArchivedChannels, location, kindArchived, id, nil /* changes */, w.timeOrImportStart(c.ArchivedAt))
	}
}

func (w *recordWriter) addChannelMember(location string, channel Key, user protocol.AnyID) {
	if !w.mayJoin(location, KindChannelMember, user) {
		return
	}
	w.addRowWithoutKey(importdb.ChannelMembers, location, KindChannelMember,
		w.idOf("channel_membership", channel, Key(user.String())), w.timeOrImportStart(time.Time{} /* unknown */),
		new(w.currentAccount(user).String()), w.optionalID("channel", channel), nil /* added by */)
}

// SettleLists must follow the members of channels, and all roles and overrides.
func (s *Store) SettleLists(ctx context.Context, lists importdb.Lists) error {
	return s.Do(ctx, func(tx pgx.Tx) error { return s.Import.SettleLists(ctx, tx, lists) })
}
