package persistence

import (
	"context"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
)

// maxNotifiedAtOnce keeps short the transactions that senders wait for.
const maxNotifiedAtOnce = 20

// NotifyRow makes the notifications of a message in the transaction that stores it: for the members of a group, the followers of a
// thread, listeners, and users whom it names. Other mentions in a channel need a NoticeRow. If the users are too many, it stores one.
type NotifyRow struct {
	Notice    Notice  // at least Message, In, Parent, Author, SentAt and MentionedUsers
	Details   *Notice // with all that clients show. If the conversation doesn't know that, a NoticeDetailsRow sets it
	Purpose   NotifyPurpose
	Members   []protocol.UserID // of a group
	Listeners *ChannelListeners // nil in a group or a thread

	// The results, which are set before the commit.
	IsDeferred bool     // NotifyStep does everything, including alerts
	Queues     []string // for AnnounceJobs
	decided    []decision
	unread     []protocol.AddedNotification
}

// NotifyPurpose says why a NotifyRow is stored.
type NotifyPurpose int

// The values of NotifyPurpose.
const (
	ForNewMessage NotifyPurpose = iota
	ForEdit                     // notify only the MentionedUsers, even those who have read the message. SentAt is the time of the edit
	ForRepeat                   // only read the notifications that exist
)

var notifyAtOnce = forChannelsAndGroups(func(column string) *Statement {
	return &Statement{
		Name:  "notify by " + column,
		Stage: 3, // after messages and replies
		Read:  decideAtOnce,
		SQL:   storeDecisions,
		Args:  notifyArgs,
		Scan:  scanNotified,
	}
})

// Statement implements Row.
func (r *NotifyRow) Statement() *Statement { return notifyAtOnce.forPlace(r.Notice.In) }

// decideAtOnce reads the facts for NotifyRows, and asks the rule.
func decideAtOnce(ctx context.Context, conn *pgx.Conn, rows, transaction []Row) error {
	list := Column(rows, func(r *NotifyRow) *NotifyRow { return r })
	for _, r := range list {
		if err := r.Listeners.read(ctx, conn); err != nil {
			return err
		}
	}
	followers, err := readFollowers(ctx, conn, list, transaction)
	if err != nil {
		return err
	}
	audiences := make([]audience, len(list))
	for i, r := range list {
		r.decided = nil // of an earlier attempt
		audiences[i] = r.Notice.audience()
		audiences[i].Users = r.candidates(followers[audiences[i].Parent])
	}
	return readRecipients(ctx, conn, list[0].Notice.In, audiences, func(i int, recipient *rules.Recipient) {
		n := &list[i].Notice
		recipient.FollowsThread = recipient.FollowsThread || slices.Contains(followers[audiences[i].Parent], recipient.ID)
		if result := rules.Notification(n.sent(), recipient); result != rules.NoNotification && result != rules.Alert {
			list[i].decided = append(list[i].decided, decision{Message: n.Message, User: recipient.ID, Type: result, At: n.SentAt})
		}
	})
}

// selectFirstFollowers returns up to $3 followers of each of the threads $1, and whether the author of the thread has unfollowed it.
var selectFirstFollowers = query(`
	SELECT t.id, ARRAY (SELECT user_id FROM thread_subscriber WHERE parent_message_id = t.id` + nextUsers + `),
		EXISTS (SELECT FROM unfollowed_thread WHERE message_id = t.id)
	FROM unnest($1::uuid[]) AS t (id)`)

// readFollowers returns the followers of the threads with new replies, including those whom the transaction is about to add.
func readFollowers(ctx context.Context, conn *pgx.Conn, list []*NotifyRow, transaction []Row) (
	map[protocol.MessageID][]protocol.UserID, error,
) {
	var threads []protocol.MessageID
	for _, r := range list {
		if r.Notice.Parent != nil && r.Purpose == ForNewMessage {
			threads = append(threads, *r.Notice.Parent)
		}
	}
	if len(threads) == 0 {
		return nil, nil
	}
	type thread struct {
		Followers    []protocol.UserID
		IsUnfollowed bool
	}
	stored, err := CollectMap[protocol.MessageID, thread](ctx, conn, selectFirstFollowers, threads, nil, maxNotifiedAtOnce+1)
	followers := make(map[protocol.MessageID][]protocol.UserID, len(stored))
	for id, t := range stored {
		followers[id] = t.Followers
	}
	for _, row := range transaction {
		if s, ok := row.(*SubscribedRow); ok && (!s.UnlessUnfollowed || !stored[s.Parent].IsUnfollowed) {
			followers[s.Parent] = append(followers[s.Parent], s.User)
		}
	}
	return followers, err
}

// candidates returns the users who may get a stored notification. It sets IsDeferred.
func (r *NotifyRow) candidates(followers []protocol.UserID) []protocol.UserID {
	if r.Purpose == ForRepeat {
		return nil
	}
	if r.Purpose == ForEdit {
		return r.Notice.MentionedUsers
	}
	listeners := protocol.ValueOr(r.Listeners.Result(), Listeners{})
	users := rules.Distinct(slices.Concat(r.Notice.MentionedUsers, r.Members, followers, listeners.Chosen))
	r.IsDeferred = listeners.IsIncomplete || len(users) > maxNotifiedAtOnce
	if r.IsDeferred {
		return nil
	}
	return users
}

func notifyArgs(rows []Row) []any {
	var d decisions
	for _, row := range rows {
		r := row.(*NotifyRow)
		d.list = append(d.list, r.decided...)
		if r.Purpose != ForEdit {
			d.repeated = append(d.repeated, r.Notice.Message)
		}
		if listeners := r.Listeners.Result(); r.IsDeferred {
			d.deferred = append(d.deferred, r.Notice.Message)
		} else if r.Purpose == ForNewMessage && listeners != nil && listeners.MayPush {
			d.alerting = append(d.alerting, r.Notice.Message)
		}
	}
	return d.args()
}

func scanNotified(rows []Row, result pgx.Rows) error {
	stored, err := pgx.CollectExactlyOneRow(result, scanStruct[storedDecisions])
	unread := map[protocol.MessageID][]protocol.AddedNotification{}
	for _, n := range stored.Unread {
		unread[n.Message] = append(unread[n.Message], n.AddedNotification)
	}
	for _, row := range rows {
		r := row.(*NotifyRow)
		r.unread = unread[r.Notice.Message]
	}
	rows[0].(*NotifyRow).Queues = stored.Queues
	return err
}

// Event returns the unread notifications and the alerts, or nil. Call it after the commit. A row that isn't stored has only alerts.
func (r *NotifyRow) Event() (*protocol.AddedNotifications, error) {
	if r.IsDeferred || r.Details == nil || r.Details.Deleted {
		return nil, nil
	}
	items := r.unread
	if listeners := r.Listeners.Result(); listeners != nil {
		r.Details.ChannelName = &listeners.ChannelName
		items = slices.Grow(items, len(listeners.Alerted))
		message := r.Notice.sent()
		for i := range listeners.Alerted {
			if listener := &listeners.Alerted[i]; rules.Notification(message, listener) == rules.Alert {
				items = append(items, r.Notice.alertFor(listener.ID))
			}
		}
	}
	if len(items) == 0 {
		return nil, nil
	}
	return r.Details.Event(items, r.Notice.SentAt)
}

// NoticeDetailsRow stores nothing, but reads the Details of a NotifyRow.
type NoticeDetailsRow struct {
	Of *NotifyRow
}

var selectNoticeDetails = newStatement(Statement{
	Name:  "select notices",
	Stage: 4, // after messages and their files
	SQL:   selectNotice(`(SELECT unnest($1::uuid[]) AS message_id, NULL::uuid AS after_user, 0::smallint AS broadcast_pass) AS n`),
	Args: func(rows []Row) []any {
		return []any{Column(rows, func(r *NoticeDetailsRow) protocol.MessageID { return r.Of.Notice.Message })}
	},
	Scan: func(rows []Row, result pgx.Rows) error {
		notices, err := pgx.CollectRows(result, scanStruct[Notice])
		byMessage := make(map[protocol.MessageID]*Notice, len(notices))
		for i := range notices {
			byMessage[notices[i].Message] = &notices[i]
		}
		for _, row := range rows {
			r := row.(*NoticeDetailsRow).Of
			r.Details = byMessage[r.Notice.Message]
		}
		return err
	},
})

// Statement implements Row.
func (*NoticeDetailsRow) Statement() *Statement { return selectNoticeDetails }
