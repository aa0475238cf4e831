package importer

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	batchRecords = 2000    // Add flushes when this many rows and messages are pending
	batchBytes   = 4 << 20 // Add also flushes when the pending messages have this size
	maxCachedIDs = 100_000 // flush clears a cache that has more ids than this
	maxKey       = 500     // bytes
)

// recordTables are the tables of records, in an order in which rows are stored before others refer to them.
var recordTables = []*importdb.Table{
	importdb.Users, importdb.Communities, importdb.Roles, importdb.CustomRoles, importdb.Categories,
	importdb.CategorizedChannels, importdb.ChannelCategories, importdb.Topics, importdb.ArchivedChannels,
	importdb.Members, importdb.Nicknames, importdb.RoleAssignments, importdb.CustomRoleAssignments, importdb.ChannelMembers,
	importdb.AliasGroups, importdb.AliasMembers,
	importdb.Groups, importdb.GroupMembers, importdb.Files, importdb.Emoji, importdb.Stickers, importdb.Sounds, importdb.AutoModRules,
	importdb.ScheduledEvents,
}

// recordWriter turns the records of a part into rows. It implements Output.
type recordWriter struct {
	*Store // stores rows and counts them for the report

	ctx    context.Context //nolint:containedctx // Output.Add has none, and a recordWriter lives only for one step
	source Source
	remote Remote           // the source, or nil if it is an export
	now    protocol.Instant // when the step began; a later time in a record is treated as impossible

	importStarted protocol.Instant // maybe before an interruption

	defaults importdb.Defaults                 // what new users and communities get, such as the storage quota
	claimed  map[protocol.AnyID]protocol.AnyID // accounts that have claimed placeholders, by the ids of the placeholders

	// communityClaims has those of the claimed placeholders whose claim link did not come from an instance owner. Such
	// a link may have gone to the wrong person, so the import adds no memberships for these placeholders.
	communityClaims map[protocol.AnyID]bool
	erased          map[protocol.UserID]bool
	hasRefusedRole  bool
	review          review       // zero unless w reads the structure of a Remote
	chats           map[Key]Key  // see chatOf
	postponed       map[Key]bool // channels; see postpone

	emojiNames map[protocol.AnyID]string // of the imported emoji that exist here; only while messages leave the spool

	// What the next flush stores.
	rows           map[*importdb.Table][]*Row
	messages       []importdb.SpooledMessage
	userLinks      []importdb.UserLinks      // avatars: stored last, because user and file refer to each other
	communityLinks []importdb.CommunityLinks // avatars and banners of communities, also stored after the rows
	updates        []update
	pendingCount   int // number of these rows and messages
	pendingBytes   int // size of these messages

	// Caches.
	prefetched map[protocol.AnyID]*fileCopy
	seen       map[protocol.AnyID]bool     // ids of rows that need not be stored again
	spooledIDs map[protocol.MessageID]bool // of the messages that w has recently put into the spool
	// A message can show an avatar other than its author's. By the file id of such an avatar: whether the export has it.
	avatarHasContent map[protocol.AnyID]bool

	// toRecords converts the progress that a source reports, for example in bytes, into an estimated number of records.
	toRecords func(done int64) int64
}

func newRecordWriter(ctx context.Context, s *Store, source Source) (w *recordWriter, err error) {
	now := protocol.InstantOf(time.Now())
	w = &recordWriter{
		Store: s, ctx: ctx, source: source, now: now, importStarted: now,
		rows: map[*importdb.Table][]*Row{}, seen: map[protocol.AnyID]bool{}, chats: map[Key]Key{}, postponed: map[Key]bool{},
		avatarHasContent: map[protocol.AnyID]bool{}, spooledIDs: map[protocol.MessageID]bool{},
	}
	if w.remote, _ = source.(Remote); s.Import == nil {
		return w, nil
	}
	w.importStarted = s.Import.Started
	if w.defaults, err = s.Import.Defaults(ctx); err != nil {
		return nil, err
	}
	if err := w.reloadUsers(); err != nil {
		return nil, err
	}
	w.communityClaims, err = s.Import.CommunityClaims(ctx)
	return w, err
}

// reloadUsers reads what has become of placeholders. People may claim and erase them during an import.
func (w *recordWriter) reloadUsers() (err error) {
	if w.claimed, err = w.Import.Claimed(w.ctx); err == nil {
		w.erased, err = w.Import.ErasedAuthors(w.ctx)
	}
	return err
}

func (w *recordWriter) idOf(table string, keys ...Key) protocol.AnyID {
	return persistence.ImportedID(w.source.Origin(), table, keys...)
}

// optionalID returns the id of a record as a column value, or nil (NULL) if the key is empty. For a claimed placeholder
// it returns the id of the account that has claimed it.
func (w *recordWriter) optionalID(table string, key Key) *string {
	if key == "" {
		return nil
	}
	if table == "app_user" {
		return new(w.userOf(key).String())
	}
	return new(w.idOf(table, key).String())
}

// userOf returns the id of a placeholder, or of the account that has claimed it.
func (w *recordWriter) userOf(key Key) protocol.UserID {
	return protocol.UserID(w.currentAccount(w.idOf("app_user", key)))
}

// currentAccount returns the account that has claimed the user, if the user is a claimed placeholder. Otherwise it
// returns the given id.
func (w *recordWriter) currentAccount(user protocol.AnyID) protocol.AnyID {
	if account, isClaimed := w.claimed[user]; isClaimed {
		return account
	}
	return user
}

// Progress implements Output.
func (w *recordWriter) Progress(done int64) { w.Store.Progress(w.toRecords(done)) }

// Add implements Output.
func (w *recordWriter) Add(location string, r Record) error {
	if why := refusalReason(r); why != "" {
		w.LeaveOut(location, r.kind(), why)
		return nil
	}
	var err error
	switch r := r.(type) {
	case User:
		err = w.addUser(location, r)
	case Community:
		err = w.addCommunity(location, r)
	case Role:
		err = w.addRole(location, r)
	case Category:
		w.addCategory(location, r)
	case Channel:
		if r.Voice {
			err = w.forget("channel", chatKey(r.Key), r.Community)
		}
		for _, c := range w.review.channelsFor(r) {
			w.addChannel(location, c)
		}
	case Member:
		w.addMember(location, r)
	case ChannelMember:
		placeholder := w.idOf("app_user", r.User) // addChannelMember itself looks up who has claimed it
		w.addChannelMember(location, r.Channel, placeholder)
	case AliasGroup:
		w.addAliasGroup(location, r)
	case Emoji:
		err = w.addEmoji(location, r)
	case Conversation:
		w.addConversation(location, r)
	case Message:
		if r.Channel, err = w.chatOf(r.Channel); err == nil {
			err = w.addMessage(location, r)
		}
	case Pin:
		w.addPin(location, r)
	default:
		err = w.addRemote(location, r)
	}
	if err == nil && (w.pendingCount >= batchRecords || w.pendingBytes >= batchBytes) {
		return w.flush()
	}
	return err
}

// refusalReason returns why a record cannot be stored. It returns "" if the record itself has no fault.
func refusalReason(r Record) string {
	if m, ok := r.(Message); ok {
		inChannel, inConversation := m.Channel != "", m.Conversation != ""
		if inChannel == inConversation { // in both or in neither
			return "it is not in exactly one channel or direct conversation"
		}
	}
	for _, key := range r.keys() {
		if key == "" {
			return "it has no id"
		}
		if len(key) > maxKey {
			return "its id is too long"
		}
	}
	return ""
}

// addRow queues a row for the next flush, unless a row with this id was added recently. changes lists how the record
// was repaired. The last arguments are the columns after the id, in the order of persistence/importdb/schema.go; nil is
// NULL.
func (w *recordWriter) addRow(t *importdb.Table, location string, kind Kind, key Key, id protocol.AnyID,
	changes []string, values ...*string) (added bool) {
	if w.seen[id] {
		return false
	}
	w.seen[id] = true
	r := &Row{Location: location, Kind: kind}
	r.Values = append([]*string{new(id.String())}, values...)
	r.ForeignID = storableText(string(key)) // the id in the export
	r.Changes = changes
	w.rows[t] = append(w.rows[t], r)
	w.pendingCount++
	return true
}

// addRowWithoutKey is addRow for a row that has no key of its own in the export, such as a membership.
func (w *recordWriter) addRowWithoutKey(t *importdb.Table, location string, kind Kind, id protocol.AnyID,
	values ...*string) (added bool) {
	return w.addRow(t, location, kind, "" /* key */, id, nil /* changes */, values...)
}

// addSetting queues a setting of the row with this id, unless it was added recently. See persistence/importdb/setting.go.
func (w *recordWriter) addSetting(t *importdb.Table, location string, kind Kind, id protocol.AnyID, changes []string,
	values ...*string) {
	if w.addRow(t, location, kind, "" /* key */, w.idOf(t.Name(), Key(id.String())), changes, values...) {
		w.rows[t][len(w.rows[t])-1].Values[0] = new(id.String()) // the derived id only keeps it apart from its row in w.seen
	}
}

// flush stores everything that was added.
func (w *recordWriter) flush() error {
	if w.pendingCount == 0 {
		return nil
	}
	var lists []Rows
	for _, t := range recordTables {
		if len(w.rows[t]) > 0 {
			lists = append(lists, Rows{t, w.rows[t]})
		}
	}
	storeAll := func(tx pgx.Tx) error {
		for _, list := range lists {
			if err := w.InsertIn(w.ctx, tx, list); err != nil {
				return err
			}
		}
		if err := w.placeRoles(tx, w.rows[importdb.CustomRoles]); err != nil {
			return err
		}
		if err := w.Import.LinkUsers(w.ctx, tx, w.userLinks); err != nil {
			return err
		}
		if err := w.Import.LinkCommunities(w.ctx, tx, w.communityLinks); err != nil {
			return err
		}
		for _, u := range w.updates {
			if err := u.Store(w.ctx, tx); err != nil {
				return err
			}
		}
		return w.storeInSpool(tx)
	}
	// Do runs storeAll in a transaction, and then counts the rows in lists for the report. Messages are counted later,
	// when they leave the spool.
	err := w.Do(w.ctx, storeAll, lists...)
	if err == nil && w.IsDryRun() {
		err = w.bypassSpool()
	}
	clear(w.rows)
	w.messages, w.userLinks, w.communityLinks, w.updates, w.pendingCount, w.pendingBytes = nil, nil, nil, nil, 0, 0
	if len(w.seen) > maxCachedIDs {
		clear(w.seen)
	}
	if len(w.avatarHasContent) > maxCachedIDs {
		clear(w.avatarHasContent)
	}
	return err
}

// earliest is the earliest possible time of a record: no chat server that could be imported is older.
var earliest = protocol.InstantOf(time.Date(1980, 1, 1, 0, 0, 0, 0, time.UTC))

// timeOrImportStart returns a time as text. If it is unknown or impossible, the result is the time when the import began.
func (w *recordWriter) timeOrImportStart(t time.Time) *string {
	t = timeOrZeroIfImpossible(t, w.now) // the zero time if t is before 1980 or in the future
	return new(cmp.Or(instantOrZero(t), w.importStarted).String())
}

// creationTime is like timeOrImportStart, but appends a note for the report to changes if the time is impossible.
func (w *recordWriter) creationTime(t time.Time, changes *[]string) *string {
	return w.timeOrImportStart(w.possibleTime(t, "the time of its creation is impossible: replaced", changes))
}

// possibleTime returns t, or the zero time if t is impossible. It then appends note to changes.
func (w *recordWriter) possibleTime(t time.Time, note string, changes *[]string) time.Time {
	possible := timeOrZeroIfImpossible(t, protocol.InstantOf(time.Now()))
	if !possible.Equal(t) {
		addChange(changes, note)
	}
	return possible
}

// addChange appends a note for the report to changes, unless it is there already.
func addChange(changes *[]string, note string) {
	if !slices.Contains(*changes, note) {
		*changes = append(*changes, note)
	}
}

// storableText removes what Postgres cannot store from a text.
func storableText(text string) string {
	return strings.ToValidUTF8(strings.ReplaceAll(text, "\x00", ""), "\uFFFD")
}
