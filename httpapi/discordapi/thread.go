package discordapi

import (
	"cmp"
	"net/http"
	"slices"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/discord/translate"
)

func init() {
	register(
		route{
			method: "POST", path: "/channels/{channel}/messages/{message}/threads", handle: startThreadFromMessage,
			status: http.StatusCreated, unapplied: unappliedOfThread,
		},
		route{
			method: "POST", path: "/channels/{channel}/threads", handle: startThread,
			status: http.StatusCreated, unapplied: unappliedOfThread,
		},
		route{method: "GET", path: "/guilds/{guild}/threads/active", handle: listActiveThreads},
		route{method: "GET", path: "/channels/{channel}/threads/archived/public", handle: listArchivedThreads},
		route{method: "GET", path: "/channels/{channel}/threads/archived/private", handle: listPrivateThreads},
		route{method: "GET", path: "/channels/{channel}/users/@me/threads/archived/private", handle: listPrivateThreads},
	)
}

var errHasThread = discord.NewError(http.StatusBadRequest, 160004, "A thread has already been created for this message")

const privateThreads = "private threads, and a thread without a type is private. " +
	"Pass the type 11 (in discord.py: type=discord.ChannelType.public_thread), or create a channel with overwrites"

type threadRequest struct {
	Name        string                  `json:"name"`
	Type        discord.ChannelType     `json:"type"`
	Message     *discord.MessageRequest `json:"message"` // of a post
	AppliedTags []discord.Snowflake     `json:"applied_tags"`
}

// readThread reads a request for a new thread in a conversation.
func (r *request) readThread(c translate.Conversation) (body threadRequest, err error) {
	switch {
	case c.Community.IsZero():
		return body, discord.ErrNotInDM
	case c.IsThread() || c.Place.IsZero():
		return body, discord.ErrChannelType
	}
	err = r.read(&body)
	if length := protocol.CountCharacters(body.Name); err == nil && (length == 0 || length > protocol.MaxThreadName) {
		err = discord.Invalid("name", "Must be between 1 and 100 in length.")
	}
	return body, err
}

func startThreadFromMessage(r *request) (any, error) {
	c, first, err := r.message()
	if err != nil {
		return nil, err
	}
	body, err := r.readThread(c)
	switch {
	case err != nil:
		return nil, err
	case translate.HasThread(&first):
		return nil, errHasThread
	}
	return r.updateThread(translate.Fields{"parentMessageId": first.ID, "name": body.Name})
}

func (r *request) updateThread(fields translate.Fields) (discord.Channel, error) {
	first, err := translate.Do[protocol.Message](r.View, protocol.ThreadUpdate, fields)
	if err != nil {
		return discord.Channel{}, err
	}
	return r.Thread(first)
}

// startThread sends the name of the thread as a message, because each thread here begins with one.
func startThread(r *request) (any, error) {
	const announcementThread = 10
	c, err := r.conversation()
	if err != nil {
		return nil, err
	}
	body, err := r.readThread(c)
	switch {
	case err != nil:
		return nil, err
	case c.InForum:
		return r.startPost(c, body)
	case body.Type != discord.ChannelThread && body.Type != announcementThread: // without a type, Discord makes it private
		return nil, discord.Unsupported(privateThreads)
	}
	text := &discord.MessageRequest{Content: discord.Some(body.Name), AllowedMentions: &discord.AllowedMentions{}}
	first, err := r.Send(c, text, nil /* no files */)
	if err != nil {
		return nil, err
	}
	return r.updateThread(translate.Fields{"parentMessageId": first.ID, "name": body.Name})
}

func (r *request) startPost(forum translate.Conversation, body threadRequest) (any, error) {
	if body.Message == nil {
		return nil, discord.Invalid("message", "This field is required")
	}
	fields, errFields := r.SendFields(forum, body.Message, r.files)
	tags, err := r.tagsOf(body.AppliedTags)
	if err := cmp.Or(errFields, err); err != nil {
		return nil, err
	}
	fields["channelId"], fields["name"], fields["tagIds"] = forum.Place.Channel, body.Name, tags
	first, err := translate.Do[protocol.Message](r.View, protocol.PostCreate, fields)
	if err != nil {
		return nil, err
	}
	thread, errThread := r.Thread(first)
	message, err := r.Message(first)
	return struct {
		discord.Channel
		Message discord.Message `json:"message"`
	}{thread, message}, cmp.Or(errThread, err)
}

var errUnknownTag = discord.Invalid("applied_tags", "Must list 5 or fewer tags of the forum.")

func (r *request) tagsOf(ids []discord.Snowflake) ([]protocol.AnyID, error) {
	if len(ids) > protocol.MaxPostTags {
		return nil, errUnknownTag
	}
	tags, err := translate.KnownIDs[protocol.AnyID](r.View, discord.KindOther, ids)
	if err == nil && len(tags) < len(ids) {
		err = errUnknownTag
	}
	return append([]protocol.AnyID{}, tags...), err
}

// editThread sends only what differs, because libraries repeat fields that a bot may have no permission to change.
func (r *request) editThread(c translate.Conversation, body *channelRequest) (any, error) {
	if protocol.ValueOr(body.Slowmode, 0) != 0 {
		return nil, discord.Unsupported(threadSlowmode)
	}
	old, err := r.Channel(c)
	if err != nil {
		return nil, err
	}
	fields := translate.Fields{}
	if body.Archived != nil && *body.Archived != old.Metadata.Archived {
		first, err := translate.Do[protocol.Message](r.View, protocol.MessageGet, translate.Fields{"id": c.Parent})
		if err != nil {
			return nil, err
		}
		// Bots unarchive a thread just to change its tags or to keep it listed, which must not withdraw an accepted answer.
		if thread := first.Thread(); thread == nil || thread.AnswerID == nil {
			fields["solved"], fields["untilReply"] = *body.Archived, true
		}
	}
	if body.Locked != nil && *body.Locked != old.Metadata.Locked {
		fields["locked"] = *body.Locked
	}
	if body.AppliedTags != nil && !slices.Equal(*body.AppliedTags, old.AppliedTags) {
		fields["tagIds"], err = r.tagsOf(*body.AppliedTags)
	}
	if body.Name != "" && body.Name != string(old.Name) {
		fields["name"] = body.Name
	}
	if err == nil && len(fields) > 0 {
		fields["parentMessageId"] = c.Parent
		err = do(r, protocol.ThreadUpdate, fields)
	}
	if flags := protocol.ValueOr(body.Flags, old.Flags); err == nil && c.InForum && (flags^old.Flags)&discord.ChannelPinned != 0 {
		err = r.setPinned(c.Parent, flags&discord.ChannelPinned != 0, false /* announces */)
	}
	if err != nil {
		return nil, err
	}
	return r.Channel(c)
}

func (r *request) deleteThread(c translate.Conversation) error {
	return do(r, protocol.ThreadRemove, translate.Fields{"parentMessageId": c.Parent, "reason": r.reason()})
}

// threadList is a page of threads. It omits which of them the bot follows.
type threadList struct {
	Threads discord.List[discord.Channel] `json:"threads"`
	Members discord.Empty                 `json:"members"`
	HasMore bool                          `json:"has_more"`
}

func (r *request) threadPage(fields translate.Fields, limit int) (any, error) {
	firsts, err := translate.Do[[]protocol.Message](r.View, protocol.ThreadsInCommunity, fields)
	if err != nil {
		return nil, err
	}
	threads, err := r.Threads(firsts[:min(len(firsts), limit)]...)
	return threadList{Threads: threads, HasMore: len(firsts) > limit}, err
}

func listActiveThreads(r *request) (any, error) {
	community, err := r.guild()
	if err != nil {
		return nil, err
	}
	return r.threadPage(translate.Fields{"communityId": community}, protocol.MaxListedThreads)
}

func listArchivedThreads(r *request) (any, error) {
	limit, errLimit := r.pageSize(protocol.DefaultPage, protocol.MaxPage)
	before, errBefore := r.queryTime("before")
	c, err := r.conversation()
	if err := cmp.Or(errLimit, errBefore, err); err != nil {
		return nil, err
	}
	if c.Ref.Kind != discord.KindChannel {
		return nil, discord.ErrChannelType
	}
	fields := translate.Fields{"communityId": c.Community, "channelId": c.Place.Channel, "solved": true, "limit": limit + 1}
	if before != 0 {
		fields["before"] = before
	}
	return r.threadPage(fields, limit)
}

func listPrivateThreads(*request) (any, error) { return threadList{}, nil }
