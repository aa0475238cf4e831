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
			method: "POST", path: "/guilds/{guild}/channels", handle: createChannel,
			status: http.StatusCreated, unapplied: unappliedOfChannel,
		},
		route{method: "PATCH", path: "/channels/{channel}", handle: editChannel, unapplied: unappliedOfChannel},
		route{method: "DELETE", path: "/channels/{channel}", handle: deleteChannel},
	)
}

// managedChannel is a channel or category that a request changes. One that is being created has only the outline.
type managedChannel struct {
	outline    *translate.Outline
	id         protocol.AnyID
	channel    *protocol.Channel // nil for a category
	overrides  []protocol.Override
	overwrites []discord.Overwrite // as the bot sees them
}

// managedChannel resolves {channel}.
func (r *request) managedChannel() (*managedChannel, error) {
	c, err := r.conversation()
	if err != nil {
		return nil, err
	}
	return r.manage(c)
}

// manage refuses a channel that is hidden from the bot, although a bot that manages channels finds it in its list.
func (r *request) manage(c translate.Conversation) (*managedChannel, error) {
	switch {
	case c.Community.IsZero():
		return nil, discord.ErrNotInDM
	case c.IsThread():
		return nil, discord.ErrChannelType
	}
	o, err := r.Outline(c.Community)
	if err != nil {
		return nil, err
	}
	shown, err := o.Channel(c.Ref.ID)
	if err != nil {
		return nil, err
	}
	m := &managedChannel{outline: o, id: c.Ref.ID, overwrites: shown.Overwrites}
	if i := slices.IndexFunc(o.Native.Categories, func(k protocol.OutlineCategory) bool { return protocol.AnyID(k.ID) == m.id }); i >= 0 {
		m.overrides = o.Native.Categories[i].Overrides
		return m, nil
	}
	listed := o.Native.Channels[slices.IndexFunc(o.Native.Channels, func(c protocol.OutlineChannel) bool { return protocol.AnyID(c.ID) == m.id })]
	m.channel, m.overrides = &listed.Channel, listed.Overrides
	return m, do(r, protocol.ChannelGet, translate.Fields{"id": m.id})
}

// channelRequest creates or edits a channel, a category or a thread.
type channelRequest struct {
	channelPlace
	Type       discord.ChannelType      `json:"type"`
	Name       string                   `json:"name"`
	Topic      discord.Optional[string] `json:"topic"`
	Slowmode   *int                     `json:"rate_limit_per_user"`
	UserLimit  *int                     `json:"user_limit"`
	Overwrites *[]discord.Overwrite     `json:"permission_overwrites"`
	Flags      *int                     `json:"flags"`

	// Of forums.
	AvailableTags *[]discord.ForumTag `json:"available_tags"`
	SortOrder     *int                `json:"default_sort_order"`

	// Of threads.
	Archived    *bool                `json:"archived"`
	Locked      *bool                `json:"locked"`
	AppliedTags *[]discord.Snowflake `json:"applied_tags"`
}

func takenNames(o *translate.Outline, c *protocol.Channel) (names []string) {
	for i := range o.Native.Channels {
		if other := &o.Native.Channels[i].Channel; !c.MayTakeNameOf(other) {
			names = append(names, other.Name)
		}
	}
	return names
}

func (r *request) channelNow(community protocol.CommunityID, id protocol.AnyID) (any, error) {
	o, err := r.Outline(community)
	if err != nil {
		return nil, err
	}
	return o.Channel(id)
}

func createChannel(r *request) (any, error) {
	var body channelRequest
	o, err := r.outline()
	if err := cmp.Or(err, r.read(&body)); err != nil {
		return nil, err
	}
	overrides, err := r.overridesFor(&managedChannel{outline: o}, protocol.ValueOr(body.Overwrites, nil))
	if err != nil {
		return nil, err
	}
	add := r.addChannel
	if body.Type == discord.ChannelCategory {
		add = r.addCategory
	}
	id, err := add(o, &body, overrides)
	if err == nil && body.Position != nil {
		err = r.setPositions(r.community, map[protocol.AnyID]int{id: *body.Position})
	}
	if err != nil {
		return nil, err
	}
	return r.channelNow(r.community, id)
}

// addChannel creates a channel together with its overrides, so that it is never visible to others.
func (r *request) addChannel(o *translate.Outline, body *channelRequest, overrides []protocol.Override) (protocol.AnyID, error) {
	const announcements = 5
	category, err := r.categoryOf(body.ParentID.OrZero())
	if err != nil {
		return protocol.AnyID{}, err
	}
	fields := translate.Fields{
		"communityId": r.community, "type": protocol.ChannelText, "isPrivate": false, "categoryId": category, "slowmodeSeconds": body.Slowmode,
	}
	if len(protocol.ValueOr(body.Overwrites, nil)) > 0 { // otherwise it gets those of its category
		fields["preset"], fields["overwrites"] = protocol.PresetCustom, overrides
	}
	planned := protocol.Channel{Type: protocol.ChannelText, CategoryID: category}
	switch body.Type {
	case discord.ChannelText, announcements:
		fields["topic"] = body.Topic.Value
	case discord.ChannelVoice:
		fields["type"], fields["userLimit"] = protocol.ChannelVoice, body.UserLimit
		planned.Type = protocol.ChannelVoice
	case discord.ChannelForum:
		planned.Forum = &protocol.Forum{}
	default:
		return protocol.AnyID{}, discord.Unsupported("this type of channel")
	}
	var created protocol.Channel
	err = channelNaming.use(body.Name, takenNames(o, &planned), func(name string) (err error) {
		if fields["name"] = name; body.Type == discord.ChannelForum {
			created, err = translate.Do[protocol.Channel](r.View, protocol.ForumCreate, fields)
		} else {
			created, err = translate.Do[protocol.Channel](r.View, protocol.ChannelCreate, fields)
		}
		return err
	})
	if err == nil && created.Forum != nil {
		if err = r.updateForum(created.ID, body); err != nil {
			_ = do(r, protocol.ChannelDelete, translate.Fields{"id": created.ID}) // the first error is the one to report
		}
	}
	return protocol.AnyID(created.ID), err
}

// addCategory can take two steps, because only managers see an empty category.
func (r *request) addCategory(_ *translate.Outline, body *channelRequest, overrides []protocol.Override) (protocol.AnyID, error) {
	fields := translate.Fields{"communityId": r.community, "name": body.Name}
	created, err := translate.Do[protocol.Category](r.View, protocol.CategoryCreate, fields)
	if err == nil && len(overrides) > 0 {
		fields["id"], fields["overwrites"] = created.ID, overrides
		if err = do(r, protocol.OverrideChangeOfCategory, fields); err != nil {
			_ = do(r, protocol.CategoryDelete, fields) // the first error is the one to report
		}
	}
	return protocol.AnyID(created.ID), err
}

func (r *request) updateForum(id protocol.ChannelID, body *channelRequest) error {
	if !body.Topic.Given && body.Flags == nil && body.SortOrder == nil && body.AvailableTags == nil {
		return nil
	}
	fields := translate.Fields{"id": id}
	if body.Topic.Given {
		fields["guidelines"] = body.Topic.OrZero()
	}
	if body.Flags != nil {
		fields["tagRequired"] = *body.Flags&discord.ChannelRequiresTag != 0
	}
	if body.SortOrder != nil {
		if fields["defaultSort"] = protocol.SortByActivity; *body.SortOrder == 1 {
			fields["defaultSort"] = protocol.SortByCreation
		}
	}
	if body.AvailableTags != nil {
		if len(*body.AvailableTags) > protocol.MaxForumTags {
			return discord.Invalid("available_tags", "Must be 20 or fewer in length.")
		}
		tags := []translate.Fields{}
		for _, tag := range *body.AvailableTags {
			known, err := translate.KnownIDs[protocol.AnyID](r.View, discord.KindOther, []discord.Snowflake{tag.ID})
			if err != nil {
				return err
			}
			entry := translate.Fields{"name": tag.Name, "moderated": tag.Moderated}
			if len(known) > 0 {
				entry["id"] = known[0]
			}
			tags = append(tags, entry)
		}
		fields["tags"] = tags
	}
	return do(r, protocol.ForumUpdate, fields)
}

func editChannel(r *request) (any, error) {
	var body channelRequest
	conversation, err := r.conversation()
	if err := cmp.Or(err, r.read(&body)); err != nil {
		return nil, err
	}
	if conversation.IsThread() {
		return r.editThread(conversation, &body)
	}
	c, err := r.manage(conversation)
	if err == nil && body.Overwrites != nil { // first, so that those who lose the channel don't see the other changes
		body.SyncsPermissions = false
		err = r.replaceOverwrites(c, *body.Overwrites)
	}
	if err == nil {
		err = r.updateSettings(c, &body)
	}
	if err == nil {
		err = r.moveChannels(c.outline, map[protocol.AnyID]channelPlace{c.id: body.channelPlace})
	}
	if err != nil {
		return nil, err
	}
	if c.channel != nil && body.ParentID.Given && slices.Contains(takenNames(c.outline, c.channel), body.Name) {
		_ = do(r, protocol.ChannelUpdate, translate.Fields{"id": c.id, "name": body.Name}) // if it's taken there too, the number stays
	}
	return r.channelNow(conversation.Community, c.id)
}

func (r *request) updateSettings(c *managedChannel, body *channelRequest) error {
	fields := translate.Fields{"communityId": c.outline.Native.Community.ID, "id": c.id, "name": body.Name, "slowmodeSeconds": body.Slowmode}
	switch {
	case c.channel == nil && body.Name == "":
		return nil
	case c.channel == nil:
		return do(r, protocol.CategoryRename, fields)
	case c.channel.Forum != nil:
		if err := r.updateForum(c.channel.ID, body); err != nil {
			return err
		}
	case body.Topic.Given:
		fields["topic"] = body.Topic.Value
	}
	hasLimit := body.UserLimit != nil && c.channel.Type == protocol.ChannelVoice
	if hasLimit {
		fields["userLimit"] = body.UserLimit
	}
	if _, hasTopic := fields["topic"]; !hasTopic && !hasLimit && body.Name == "" && body.Slowmode == nil {
		return nil
	}
	return channelNaming.use(cmp.Or(body.Name, c.channel.Name), takenNames(c.outline, c.channel), func(name string) error {
		fields["name"] = name
		return do(r, protocol.ChannelUpdate, fields)
	})
}

// deleteChannel leaves a DM as it is, because bots have no list of them in which it could be closed.
func deleteChannel(r *request) (any, error) {
	c, err := r.conversation()
	if err != nil {
		return nil, err
	}
	deleted, err := r.Channel(c)
	switch fields := (translate.Fields{"communityId": c.Community, "id": c.Ref.ID}); {
	case err != nil:
	case c.IsThread():
		err = r.deleteThread(c)
	case c.Ref.Kind == discord.KindCategory:
		err = do(r, protocol.CategoryDelete, fields)
	case c.Ref.Kind == discord.KindChannel:
		err = do(r, protocol.ChannelDelete, fields)
	}
	return deleted, err
}
